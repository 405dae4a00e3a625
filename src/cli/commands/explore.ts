import { stdout } from 'node:process';
import { Worker } from 'node:worker_threads';
import type { ExploreProgress } from '../../engines/explore/explore.js';
import { deserializeError } from '../../parallel/serialize-error.js';
import { CommandError, EXIT_INCOMPLETE } from '../command-error.js';
import type { ExploreMessage, ExploreTask } from '../explore-thread.js';
import { formatCount } from '../format-heading.js';
import { getExitCode } from '../interrupt-signal.js';
import type { Target } from '../load-target.js';
import { addRenamedOption, type Flags, parseParameters } from '../parameter-flags.js';
import { createProgressLine } from '../progress-line.js';
import type { ProtocolCommand } from '../protocol-command.js';
import { type ExploreOutput, type ExploreRequest, runExploration } from '../run-exploration.js';

/** How long to wait for partial results after Ctrl-C. A search normally responds many times a second. */
const INTERRUPT_TIMEOUT_MS = 5_000;

/**
 * The search covers every fault and ordering, so probabilities, initial crashes and delays do not apply. `--depth` is
 * the search's limit here, not the recursion depth of oral-messages.
 */
const IGNORED_PARAMETERS = ['loss', 'crash', 'crashed', 'delay', 'depth'];

export const exploreCommandSpec: ProtocolCommand = {
  command: 'explore',
  about: 'check properties in every reachable state of a protocol',
  excluded: IGNORED_PARAMETERS,
  addOptions: (command) => {
    command
      .option('--lose <none, any or number>', 'maximum number of lost messages', 'none')
      .option('--duplicate <number>', 'maximum number of duplicated messages', '0')
      .option('--crash <number>', 'maximum number of crashes, of any nodes')
      .option('--recover <number>', 'maximum number of recoveries after a crash')
      .option(
        '--property <list>',
        "consistency, validity, termination, an outcome, or a property from the file (default: the file's properties, otherwise consistency)",
      )
      .option('--drop-dead', 'skip losses, and messages that their receiver will always ignore')
      .option('--symmetry', 'merge states that differ only by a renaming of nodes')
      .option('--partial-order', 'skip equivalent orderings of independent moves');
    addRenamedOption(
      command,
      'workers',
      'threads',
      'number of search threads; does not affect the result (default: 1)',
    );
    addRenamedOption(command, 'max-states', 'states', 'maximum number of states (default: 10 million)');
    addRenamedOption(
      command,
      'max-depth',
      'depth',
      'maximum number of moves from the initial state (default: unlimited)',
    );
    command
      .option('--coverage', 'list the handlers that ran, and those that never did')
      .option('--json', 'print the result as JSON');
  },
  examples: [
    'reference-paxos --leaders 2 --acceptors 3 --lose any',
    'reference-paxos --mutant first-last --leaders 3 --drop-dead --symmetry',
    './raft.ts --lose any',
  ],
  details: `
A move is a node starting, a message being delivered, a timer firing, or a fault. Messages can arrive in any order.
For reference-paxos --mutant forget-promise, one acceptor may crash and recover, unless you set --crash or --recover.

consistency and validity must hold in every state. For an outcome, the search checks whether it is reachable. A file can
define its own properties: export const properties = [always('one leader per term', …)].

termination requires every node to decide or crash in every run. A counterexample is a run that ends without that, or a
fair cycle: one that postpones no continuously enabled move. Termination is checked last, by a much slower search, so
use a small model or --max-states. Ctrl-C during that search exits without printing results.

The search ends when every state has been visited or every property has a verdict. If it reaches a limit first, the
remaining properties are 'open' and the exit code is ${EXIT_INCOMPLETE}. Ctrl-C prints the results so far; a second Ctrl-C exits at once.

--drop-dead, --symmetry and --partial-order never change a verdict (a lost message is equivalent to one that is never
delivered). With --partial-order, a counterexample may not be the shortest. With --symmetry or --partial-order, the
search uses one thread and ignores --workers.

JSON fields:
  model, parameters    the system and its parameters, including defaults
  states, transitions  the numbers visited
  depth                the number of moves from the initial state to the farthest one found
  complete             whether every state was visited
  properties           for each: name, verdict (holds, violated, found, never or open), and steps (the length of the
                       path); for termination also cycle (the length of the cycle after these steps, or 0 if the run ends)
  warning              present if a verdict may be vacuous or hide a bug; the exit code stays 0
  coverage             ran and neverRan; present with --coverage or a warning
  seconds              elapsed time`,
  run: exploreCommand,
};

async function exploreCommand(target: Target, flags: Flags, excluded: readonly string[]): Promise<void> {
  const given = parseParameters(target.protocol, flags, excluded);
  // Built in this thread too, to reject invalid parameters early and to locate errors in its handlers.
  target.protocol(given);
  const request = { source: target.source, given, flags, excluded: IGNORED_PARAMETERS };
  const search = target.isFile ? searchInWorker : searchInMainThread;
  const { text, stopped, open } = await searchUntilInterrupted(request, search);
  stdout.write(text);
  if (stopped !== '') throw new CommandError(stopped, getExitCode('SIGINT'));
  if (open !== '') throw new CommandError(open, EXIT_INCOMPLETE);
}

/** Runs a search that reports its progress, and stops when `stopFlag[0]` is 1. */
type Search = (
  request: ExploreRequest,
  stopFlag: Int32Array,
  onProgress: (progress: ExploreProgress) => void,
) => Promise<ExploreOutput>;

/** Runs a search with a progress line. Returns partial results after Ctrl-C. */
async function searchUntilInterrupted(request: ExploreRequest, search: Search): Promise<ExploreOutput> {
  const line = createProgressLine();
  const startTime = performance.now();
  const stopFlag = new Int32Array(new SharedArrayBuffer(4));
  let abandon = () => {};
  let timeout: NodeJS.Timeout | undefined;
  const interrupt = () => {
    if (Atomics.exchange(stopFlag, 0, 1) === 1) abandon();
    else timeout = setTimeout(abandon, INTERRUPT_TIMEOUT_MS);
  };
  process.on('SIGINT', interrupt);
  try {
    const found = search(request, stopFlag, (progress) => {
      line.draw(formatProgress(progress, (performance.now() - startTime) / 1000));
      // The liveness search that may follow cannot be interrupted, so let Ctrl-C end the process.
      if (progress.waiting === 0) process.off('SIGINT', interrupt);
    });
    const abandoned = new Promise<never>((_, fail) => {
      abandon = () =>
        fail(
          new CommandError(
            'The search was interrupted in the middle of a step. Check your handlers for an infinite loop.',
            getExitCode('SIGINT'),
          ),
        );
    });
    return await Promise.race([found, abandoned]);
  } finally {
    process.off('SIGINT', interrupt);
    clearTimeout(timeout);
    line.clear();
  }
}

/** Searches in this thread, yielding to the event loop so that signals are handled. */
const searchInMainThread: Search = (request, stopFlag, onProgress) =>
  runExploration(request, async (progress) => {
    onProgress(progress);
    await new Promise((resume) => setImmediate(resume));
    return Atomics.load(stopFlag, 0) === 1;
  });

/** Searches in a worker thread, so that Ctrl-C works even if a user's handler never returns. */
const searchInWorker: Search = (request, stopFlag, onProgress) =>
  new Promise((done, fail) => {
    const workerData: ExploreTask = { ...request, stopFlag };
    const worker = new Worker(new URL('../explore-thread.js', import.meta.url), { workerData });
    worker.on('error', fail);
    worker.on('message', (message: ExploreMessage) => {
      if ('progress' in message) onProgress(message.progress);
      else if ('output' in message) done(message.output);
      else fail(deserializeError(message.failure));
    });
  });

function formatProgress({ states, depth, waiting, bytes }: ExploreProgress, seconds: number): string {
  const rate = Math.round(states / Math.max(seconds, 0.001) / 1000);
  const megabytes = Math.ceil(bytes / 2 ** 20);
  return (
    `${formatCount(states)} states, ${formatCount(rate)} thousand per second, depth ${formatCount(depth)}; ` +
    `${formatCount(waiting)} queued, ${formatCount(megabytes)} MB`
  );
}
