/** Loads a module that a cell imports. */
export async function load(name: string): Promise<unknown> {
  if (name === 'quorumlab') return import('../../../dist/index.js');
  throw new Error(`Cannot import '${name}'. On this site, cells can import only quorumlab.`);
}
