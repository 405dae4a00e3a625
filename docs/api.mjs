#!/usr/bin/env node
// `npm run docs`: generates docs/api/ from the doc comments of src/, with one page per entry and an index.
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Application, ReflectionKind } from 'typedoc';

const root = resolve(import.meta.dirname, '..');

/** The index lists only values; each links to its types. */
const VALUES = ReflectionKind.Function | ReflectionKind.Variable | ReflectionKind.Class;

/** The names that open the index, as `entry.name`, in the order in which a user needs them. */
const CORE = {
  'Write a protocol': [
    'machine',
    'role',
    'send',
    'broadcast',
    'setTimer',
    'cancelTimer',
    'toss',
    'decide',
    'system',
  ].map((name) => `model.${name}`),
  'Run and measure it': ['run', 'sample', 'sweep', 'range', 'solve'].map((name) => `engines.${name}`),
  'Check it': ['explore', 'always', 'eventually', 'consistency', 'validity', 'termination'].map(
    (name) => `engines.${name}`,
  ),
  'Show the results': ['figures.spaceTime', 'figures.lossCurve', 'notebook.show'],
};

/** The entries for general use, from the most basic. The others hold the course's own material. */
const GENERAL = ['model', 'engines', 'stats', 'figures', 'notebook', 'adversaries', 'play', 'parallel'];

/** Names in the general entries that only the course's notebooks and grading need. */
const COURSE_HELPERS = new Set([
  ...['challenge', 'check', 'guessed', 'myPoints', 'playGenerals', 'gradeCourse'],
  ...['acceptorGrid', 'judgedRun', 'orderTree', 'verdictMatrix'],
]);

/**
 * Writes the reference, replacing the folder's contents.
 *
 * @param {string} folder
 * @throws {Error} if the library cannot be read, or a comment links to a missing name
 */
export async function writeReference(folder) {
  const app = await Application.bootstrapWithPlugins({
    plugin: ['typedoc-plugin-markdown'],
    tsconfig: join(root, 'tsconfig.build.json'),
    compilerOptions: { allowJs: false, checkJs: false },
    // `npm test -- quick` checks the types with tsc, which is much faster.
    skipErrorChecking: true,
    outputs: [{ name: 'markdown', path: folder }],
    entryPoints: [join(root, 'src', '*', 'index.ts'), join(root, 'src', 'parallel.node.ts')],
    logLevel: 'Warn',
    // Types that appear only in a signature need not be exported.
    validation: { notExported: false, invalidLink: true },
    excludePrivate: true,
    excludeExternals: true,
    disableSources: true,
    readme: 'none',
    groupOrder: ['Functions', 'Variables', 'Classes', '*'],
    sort: ['alphabetical'],
    ...markdown,
  });
  /** Maps names to URLs; available only during rendering. @type {import('typedoc').Router | undefined} */
  let router;
  app.renderer.postRenderAsyncJobs.push(async () => {
    router = app.renderer.router;
  });
  const project = await app.convert();
  if (project === undefined) throw new Error('TypeDoc could not read the library. See its errors above.');
  app.validate(project);
  await app.generateOutputs(project);
  if (app.logger.hasErrors() || app.logger.hasWarnings())
    throw new Error('TypeDoc reported problems. Fix the doc comments that it lists above.');
  writeFileSync(
    join(folder, 'README.md'),
    formatIndex(project, (one) => router?.getFullUrl(one)),
  );
}

/** How typedoc-plugin-markdown writes a page. */
const markdown = /** @type {object} */ ({
  router: 'module',
  hidePageHeader: true,
  hideBreadcrumbs: true,
  // Headings can repeat on a page, so links need explicit anchors.
  useHTMLAnchors: true,
  pageTitleTemplates: { module: 'quorumlab/{name}' },
  useCodeBlocks: true,
  expandParameters: true,
  expandObjects: true,
  ...Object.fromEntries(
    ['parameters', 'interfaceProperties', 'classProperties', 'typeAliasProperties', 'propertyMembers'].map(
      (what) => [`${what}Format`, 'table'],
    ),
  ),
  typeDeclarationFormat: 'table',
  tableColumnSettings: {
    hideInherited: true,
    hideModifiers: true,
    hideOverrides: true,
    hideSources: true,
    hideValues: true,
    leftAlignHeaders: true,
  },
});

/**
 * Formats the index: the core names, then each entry's values with the first sentence of their doc comments.
 *
 * @param {import('typedoc').ProjectReflection} project
 * @param {(one: import('typedoc').DeclarationReflection) => string | undefined} getUrl
 */
function formatIndex(project, getUrl) {
  /** @typedef {import('typedoc').DeclarationReflection} Declaration */
  const entries = project.children ?? [];
  const find = (/** @type {string} */ path) => {
    const found = project.getChildByName(path);
    if (found === undefined)
      throw new Error(`docs/api.mjs lists ${path}, which the library does not export.`);
    return /** @type {Declaration} */ (found);
  };
  const listValues = (/** @type {Declaration} */ entry) =>
    (entry.children ?? []).filter(({ kind }) => (kind & VALUES) !== 0);
  const formatTable = (/** @type {Declaration[]} */ values) => [
    '| name | summary |',
    '| --- | --- |',
    ...values.map((one) => {
      const deprecated = one.isDeprecated() ? 'Deprecated. ' : '';
      return `| [\`${one.name}\`](${getUrl(one)}) | ${deprecated}${extractSummary(one)} |`;
    }),
    '',
  ];
  const formatEntry = (/** @type {Declaration} */ entry) => [
    `### quorumlab/${entry.name}`,
    '',
    `${extractSummary(entry)} [Full page](${entry.name}.md), with types.`,
    '',
    ...formatTable(listValues(entry).filter(({ name }) => !COURSE_HELPERS.has(name))),
  ];
  const general = GENERAL.map(find);
  return [
    '# API reference',
    '',
    'Start with the core names, which are enough to [write and check a protocol](../protocol.md). Import them from',
    '`quorumlab`, which re-exports every [entry](../library.md#entry-points) except `quorumlab/play` and `quorumlab/parallel`.',
    '`npm run docs` generates these pages from the doc comments.',
    '',
    '## Core names',
    '',
    ...Object.entries(CORE).flatMap(([task, paths]) => [`### ${task}`, '', ...formatTable(paths.map(find))]),
    '## The library',
    '',
    ...general.flatMap(formatEntry),
    '## Course helpers',
    '',
    'The protocols, experiments and assignments of the notebooks. A protocol of your own needs none of them.',
    '',
    '### Notebooks and grading',
    '',
    ...formatTable(general.flatMap(listValues).filter(({ name }) => COURSE_HELPERS.has(name))),
    ...entries.filter((entry) => !general.includes(entry)).flatMap(formatEntry),
  ].join('\n');
}

const sentences = new Intl.Segmenter('en', { granularity: 'sentence' });

/** @param {import('typedoc').DeclarationReflection} of */
function extractSummary(of) {
  const comment = of.comment ?? of.signatures?.[0]?.comment;
  const text = (comment?.summary ?? []).map((part) => part.text).join('');
  let first = '';
  for (const { segment } of sentences.segment(text.replace(/\s+/g, ' '))) {
    first += segment;
    // Do not stop inside a quotation.
    if (first.split('"').length % 2 === 1) break;
  }
  return first.trim().replaceAll('|', '\\|');
}

if (process.argv[1] === import.meta.filename) await writeReference(join(root, 'docs', 'api'));
