import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { PATIENCE } from './test/patience.ts';
import { resolveToBuild } from './test/support/built-library.ts';
import {
  INSTALL_TAG,
  PROGRAM_TAGS,
  shouldSkip,
  shouldSkipInstallTests,
} from './test/support/external-programs.ts';
import { SEED } from './test/support/seed.ts';

/** The slowest files. They start first, so that none is left running alone at the end. */
const longest = [
  'test/grading/workbook-labs',
  'test/notebooks/outputs',
  'test/browser/jupyterlab',
  'test/package/install-from-source',
  'test/site/site',
  'test/browser/vscode',
  'kernel/test/interrupt/interrupt-and-shutdown',
  'test/package/install-kernel',
  'test/package/install-tarball',
  'test/package/wasm-reproducible',
  'kernel/test/protocol/memory-growth',
  'kernel/test/protocol/fuzz',
  'test/parallel/queue',
  'test/examples/api-reference',
  'test/grading/workbook-course',
];

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const place = ({ moduleId }: TestSpecification): number => {
      const at = longest.findIndex((name) => moduleId.endsWith(`/${name}.test.ts`));
      return at < 0 ? longest.length : at;
    };
    return (await super.sort(files)).sort((a, b) => place(a) - place(b));
  }
}

/** Each user's task from end to end, and the released names and links. `npm test` runs these and the quick tests. */
const main = [
  // A notebook in a real kernel, an exported plot and a graded assignment.
  'test/notebooks/one-notebook.test.ts',
  'test/figures/saving/save.test.ts',
  'test/cli/commands/grade-resumed.test.ts',

  // Released names and links.
  'test/examples/links.test.ts',
  'test/package/released-names.test.ts',
];

/** The tests that only `npm test -- all` runs, unless they are in `main`. Projects start in name order. */
const long = [
  // These start kernels, servers, browsers or other programs.
  'kernel/test/**/*.test.ts',
  'test/{browser,examples,notebooks,package,parallel,setup,site}/**/*.test.ts',
  'test/cli/commands/*.test.ts',
  'test/cli/!(format-exploration|invalid-arguments).test.ts',
  'test/grading/{differential/*,grader-pool,round-answers,workbook-*}.test.ts',
  'test/updates/{update-folder,answered-workbook}.test.ts',
  'test/model/step-limits.test.ts',
  'test/engines/fuzz/try-every-lie.test.ts',

  // These render figures or reports.
  'export/test/**/*.test.ts',
  'test/figures/charts/{chart-options,comparison,level,message-measure,mixed-units,report-figures,visibility}.test.ts',
  'test/stats/level-crossings.test.ts',
  'test/figures/diagrams/{proofs,round-table,state-graph}.test.ts',
  'test/figures/diagrams/space-time{,-cuts,-geometry,-steps}.test.ts',
  'test/figures/narration/tell-attack.test.ts',
  'test/figures/saving/save-atomic.test.ts',
  'test/notebook/{debug-feedback,display-feedback,display-results,evidence}.test.ts',

  // These take a second or more of CPU time each. Every engine and every protocol of the slides keeps a quick file.
  'test/adversaries/{bivalence,covering,last-message}.test.ts',
  'test/api/arguments.test.ts',
  'test/assignments/{authoring,byzantine-lab,mutation,paxos-lab,problems,retired}/*.test.ts',
  'test/assignments/*/{*answer-variants,consistency-property,design-a-consensus-protocol}.test.ts',
  'test/assignments/*/{fencing-tokens,impossibility-challenges,marker-rule,open-parts,trace-markers}.test.ts',
  'test/assignments/shortcuts.test.ts',
  'test/assignments/signatures-and-synchrony/repair-phase-king.test.ts',
  'test/data/*.test.ts',
  'test/engines/compare/{built-ins,crashes,endless,fairness,forecast,long-rounds,many-nodes,moments,own-results,replay,round-table,scripts,signed,traitors,worst-case,worst-harm}.test.ts',
  'test/engines/compare/{*-law,success}.test.ts',
  'test/engines/question/{empty-proofs,one-answer}.test.ts',
  'test/engines/batches/{closure-serializer,single-thread-fallback,spare-cores}.test.ts',
  'test/engines/explore/{against-plain-search,many-local-states,mutants}.test.ts',
  'test/engines/explore/{liveness,resume-from-moves}.test.ts',
  'test/engines/explore/{diagnostics,oracles,workers}/*.test.ts',
  'test/engines/explore/*/{*reductions,growing-counters,symmetry}.test.ts',
  'test/engines/{machine-equivalence,refuse-generators,supported-faults,time-units,watch-outer-variables}.test.ts',
  'test/engines/fuzz/{against-explore,exact-faults,long-rounds,planted-bugs,suitable-models,tolerance,what-was-searched,workers}.test.ts',
  'test/engines/fuzz/timed/{fast-paths,malformed-lies,planted-bugs,reciting,timing,traitors,unusual-keys}.test.ts',
  'test/engines/linearizability/{hard-keys,minimal-conflict,observed,per-key}.test.ts',
  'test/engines/regression/*.test.ts',
  'test/engines/simulate/{against-reference,flips-and-random-crashes,heap-usage,precision}.test.ts',
  'test/engines/simulate/{check-size,in-place,random-streams,rare,uncached-steps,until}.test.ts',
  'test/engines/solve/{*brute-force,event-counts,markov-chain,solve-steps,symmetry,work-limit}.test.ts',
  'test/engines/state-space/successors.test.ts',
  'test/experiments/{builder-options,closed-forms,declarations,delays,loss,own-outcomes,registry,solved-lines,snapshots/*,unproven-results}.test.ts',
  'test/experiments/*/{byzantine,judge-candidates,leader-duel,reference-paxos,tolerance-table,worst-traitors}.test.ts',
  'test/figures/charts/{captions,experiment-wording,grouping}.test.ts',
  'test/grading/{answers,class/accounting,class/changed-grades,class/figures,class/marking-rules,class/marks,class/unplaced-work,class/moodle,class/platforms,class/updated-workbook,grade-notebook,machine-answers,own-checks,student-copy}.test.ts',
  'test/model/{machine-plain-objects,random-traitor}.test.ts',
  'test/play/{hint-search,round-game,saved-game}.test.ts',
  'test/protocols/{failure-detector,gossip,network-requirements,quorum-sizes}.test.ts',
  'test/protocols/*/{*-properties,ben-or,leaders,loss-curves,malformed-messages,paxos-node,raft,two-phase-commit}.test.ts',
  'test/sandbox/boundary.test.ts',
  'test/sweep-files/round-trip.test.ts',
  'test/updates/merge.test.ts',
  'test/widgets/generals/order-tree.test.ts',
];

/**
 * Long tests that need their own worker. In a shared one, `vi.mock` misses the modules that are already loaded, and stays in
 * the others for later files. And the library's pool still has the threads of earlier files.
 * A bundle's modules cannot be mocked, so these tests run the sources, apart from the modules that the build generates.
 */
const isolated = [
  'test/engines/explore/{sparse-states,packed-states/layout-growth}.test.ts',
  'test/grading/class/workbook-editions.test.ts',
  // Its handlers hold the original built-ins, which the build for Node refuses before a run.
  'test/model/nondeterminism.test.ts',
  'test/parallel/idle-threads.test.ts',
];

/** `skip: false` is left out because it would override another tag of the same test. */
const defineTag = (name: string, skip: boolean) => ({ name, ...(skip && { skip }) });

/** The projects do not extend the root, because its `maxWorkers` would then override that of the command line. */
const shared = {
  // Concurrent tests per worker.
  maxConcurrency: 2,
  // Longer than any single wait, so that a timeout names what the test was waiting for. `expect.poll` can take twice
  // its timeout, because its last attempt may wait for an element.
  testTimeout: 2.5 * PATIENCE,
  hookTimeout: 2 * PATIENCE,
  expect: { poll: { timeout: PATIENCE } },
  // For the programs that tests start.
  env: { PATIENCE: String(PATIENCE / 1000), QUORUMLAB_TEST_SEED: String(SEED) },
  setupFiles: [resolve(import.meta.dirname, 'test/support/vitest-setup.ts')],
  tags: [
    ...PROGRAM_TAGS.map((name) => defineTag(name, shouldSkip(name))),
    defineTag(INSTALL_TAG, shouldSkipInstallTests()),
  ],
  // Reloading the library would take longer than most test files do.
  isolate: false,
  // Let Node load the built files directly, as it does for users.
  server: { deps: { external: [/\/dist\//] } },
};

export default defineConfig({
  test: {
    // Two per processor, because many tests wait for a kernel, a server or a browser.
    maxWorkers: 2 * availableParallelism(),
    globalSetup: [resolve(import.meta.dirname, 'test/support/built-library.ts')],
    sequence: { sequencer: LongestFirst },
    tags: shared.tags,
    projects: [
      {
        plugins: [resolveToBuild(/-bundle\.js$/)],
        test: { ...shared, name: 'isolated', include: isolated, isolate: true },
      },
      {
        plugins: [resolveToBuild()],
        test: { ...shared, name: 'long', include: long, exclude: [...isolated, ...main] },
      },
      { plugins: [resolveToBuild()], test: { ...shared, name: 'main', include: main } },
      {
        plugins: [resolveToBuild()],
        test: {
          ...shared,
          name: 'quick',
          include: ['test/**/*.test.ts'],
          exclude: [...isolated, ...long, ...main],
        },
      },
    ],
  },
});
