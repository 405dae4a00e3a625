/**
 * The folders of src/, from the bottom up, and the layers that each may import besides `util` and `model`.
 *
 * The build's bundles follow this order. test/setup/layers.test.ts checks the source and the diagram in docs/architecture.md against it.
 * @type {Readonly<Record<string, readonly string[]>>}
 */
export const LAYERS = {
  util: [],
  model: [],
  stats: [],
  syntax: [],
  protocols: [],
  engines: ['stats', 'syntax'],
  adversaries: ['engines'],
  experiments: ['stats', 'protocols', 'engines'],
  loader: ['syntax', 'engines', 'experiments'],
  'sweep-files': ['stats', 'engines', 'experiments'],
  figures: ['stats', 'engines', 'experiments', 'sweep-files'],
  play: ['engines', 'figures'],
  assignments: ['stats', 'protocols', 'engines', 'adversaries', 'experiments', 'figures', 'play'],
  jupyter: [],
  widgets: ['protocols', 'engines', 'experiments', 'figures', 'play', 'jupyter'],
  notebook: ['engines', 'adversaries', 'sweep-files', 'figures', 'play', 'assignments', 'jupyter', 'widgets'],
  sandbox: ['protocols', 'engines', 'play', 'assignments'],
  parallel: ['stats', 'syntax', 'engines', 'experiments', 'loader', 'sandbox'],
  grading: [
    'syntax',
    'engines',
    'adversaries',
    'experiments',
    'figures',
    'assignments',
    'jupyter',
    'notebook',
    'sandbox',
    'parallel',
  ],
  updates: ['syntax', 'assignments', 'jupyter', 'grading'],
  cli: [
    'stats',
    'engines',
    'adversaries',
    'experiments',
    'loader',
    'sweep-files',
    'figures',
    'jupyter',
    'notebook',
    'parallel',
    'grading',
    'updates',
  ],
};
