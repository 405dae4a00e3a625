import { adviseOnTableImport } from '../../../kernel/src/diagnostics/table-import-hint.js';

/** Loads a module that a cell imports. */
export async function load(name: string): Promise<unknown> {
  if (name === 'quorumlab') return import('../../../dist/index.js');
  const advice = adviseOnTableImport(name);
  if (advice !== undefined) throw new Error([advice.message, ...advice.details].join('\n'));
  throw new Error(`Cannot import '${name}'. On this site, cells can import only quorumlab.`);
}
