/** What cells can import. */
const modules: Readonly<Record<string, () => Promise<unknown>>> = {
  quorumlab: () => import('../../../dist/index.js'),
};

export async function load(name: string): Promise<unknown> {
  const module = Object.hasOwn(modules, name) ? modules[name] : undefined;
  if (module) return module();
  throw new Error(`In a page, cells can import ${Object.keys(modules).join(', ')} only, and not '${name}'.`);
}
