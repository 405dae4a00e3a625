const modules: Readonly<Record<string, () => Promise<unknown>>> = {
  quorumlab: () => import('../../../dist/index.js'),
};

export async function load(name: string): Promise<unknown> {
  const module = Object.hasOwn(modules, name) ? modules[name] : undefined;
  if (module) return module();
  throw new Error(
    `Cannot import '${name}'. On this site, cells can import only ${Object.keys(modules).join(', ')}.`,
  );
}
