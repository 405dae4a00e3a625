import { stdout } from 'node:process';
import { Worker } from 'node:worker_threads';
import type { ExploreProgress } from '../../engines/explore/explore.js';
import { deserializeError } from '../../parallel/serialize-error.js';
import { CommandError } from '../command-error.js';
import type { ExploreMessage, ExploreTask } from '../explore-thread.js';
import { INTERRUPTED } from '../interrupt-signal.js';
import type { Target } from '../load-target.js';
import { type Flags, parseParameters } from '../parameter-flags.js';
import { createProgressLine } from '../progress-line.js';
import type { ProtocolCommand } from '../protocol-command.js';
import { type ExploreOutput, type ExploreRequest, runExploration } from '../run-exploration.js';
import { whole } from '../table.js';

const CUT_OFF = 3;

/** How long after Ctrl-C a search may take to say what it found, in ms; it looks up many times a second. */
const PATIENCE = 5_000;

export const exploreCommandSpec: ProtocolCommand = {
  command: 'explore',
  about: 'visit every state that a protocol can reach, and say whether a property holds in all',
  value: 'number',
  /**
   * How likely a loss or a crash is, who is down from the beginning, and how long a message takes, means nothing where
   * each is looked at, in every order; and --depth is how deep the search goes, not how often generals pass orders on.
   */
  leftOut: ['loss', 'crash', 'crashed', 'delay', 'depth'],
  addOptions: (command) => {
    command
      .option('--lose <none, any or number>', 'how many messages may be lost', 'none')
      .option('--duplicate <number>', 'how many messages may be duplicated', '0')
      .option('--crash <number>', 'how many crashes there may be, of any nodes')
      .option('--recover <number>', 'how many nodes that have crashed may come back')
      .option(
        '--property <list>',
        'consistency, validity, termination, an outcome, or one of the file (default: those of the file, else consistency)',
      )
      .option('--drop-dead', 'leave out losses, and what a node will ignore for ever')
      .option('--symmetry', 'visit states that differ only by a renaming of nodes once')
      .option('--partial-order', 'leave out orders that make no difference')
      .option('--threads <number>', 'threads that search; what is found does not depend on it', '1')
      .option('--states <number>', 'stop at so many states (default: 10 million)')
      .option('--depth <number>', 'stop at so many moves from the first state (default: at none)')
      .option('--coverage', 'list the handlers that ran, and those that never did')
      .option('--json', 'as one JSON object');
  },
  examples: [
    'reference-paxos --leaders 2 --acceptors 3 --lose any',
    'reference-paxos --mutant first-last --leaders 3 --drop-dead --symmetry',
    './raft.ts --lose any',
  ],
  details: `
A move is a node's start, a message that arrives, a timer that rings, or a fault. Messages arrive in any order.
(Of reference-paxos: with --mutant forget-promise one acceptor may crash and come back, unless --crash or --recover say
otherwise.)

Properties: consistency and validity: do they hold in every state? termination: does every run come to it? An outcome:
does it ever come about? A file may bring its own: export const properties = [always('one leader a term', …)].

The search ends when every state is visited, or every property has its verdict. Where a limit stops it before that,
a property that has none is 'open', and the exit code is ${CUT_OFF}. Ctrl-C prints what was found so far; again, it ends at once.

Termination: in every run each node decides or crashes. A run against it ends without that, or goes round for ever and
puts nothing off that could happen all the time. It is searched for by itself after all else, and far more slowly: take
small models, or --states. (Ctrl-C then ends it without a word.)

What --drop-dead, --symmetry and --partial-order leave out changes no verdict: a message that is lost is as good as one that
never arrives. With --partial-order a run that is shown may be longer. With the last two one thread searches, whatever
--threads says.

The JSON object: model, parameters (defaults included), states, transitions, depth (how many moves the farthest state
found is away from the first), complete (whether all states were visited), properties (for each its name, its
verdict: holds, violated, found, never or open, and the steps of a shortest run that shows it, or with --partial-order
of some run; for termination also cycle: after these steps so many moves go round for ever; 0 where the run ends),
warning (if a verdict may be vacuous or hide a bug; the exit code stays 0), coverage (ran and neverRan; with --coverage
or a warning), seconds.`,
  run: exploreCommand,
};

async function exploreCommand(target: Target, flags: Flags, leftOut: readonly string[]): Promise<void> {
  const given = parseParameters(target.protocol, flags, leftOut);
  // Built here too: what it refuses, it refuses at once, and an error can be placed in its handlers.
  target.protocol(given);
  const toExplore: ExploreRequest = {
    source: target.source,
    given,
    flags,
    leftOut: exploreCommandSpec.leftOut,
  };
  const { text, stopped, open } = await untilInterrupted(toExplore, target.isFile ? inThread : inTurns);
  stdout.write(text);
  if (stopped !== '') throw new CommandError(stopped, INTERRUPTED);
  if (open !== '') throw new CommandError(open, CUT_OFF);
}

/** Searches, says how far it is, and stops when the first word of `stopping` is 1. */
type Search = (
  toExplore: ExploreRequest,
  stopping: Int32Array,
  tell: (progress: ExploreProgress) => void,
) => Promise<ExploreOutput>;

/** What a search finds, or had found when Ctrl-C was pressed; meanwhile it says how far it has come. */
async function untilInterrupted(toExplore: ExploreRequest, search: Search): Promise<ExploreOutput> {
  const line = createProgressLine();
  const began = performance.now();
  const stopping = new Int32Array(new SharedArrayBuffer(4));
  let stuck = () => {};
  let patience: NodeJS.Timeout | undefined;
  const interrupt = () => {
    if (Atomics.exchange(stopping, 0, 1) === 1) stuck();
    else patience = setTimeout(stuck, PATIENCE);
  };
  process.on('SIGINT', interrupt);
  try {
    const found = search(toExplore, stopping, (progress) => {
      line.draw(progressText(progress, (performance.now() - began) / 1000));
      // What may follow is the search for runs, which hears nothing: Ctrl-C is then to end it.
      if (progress.waiting === 0) process.off('SIGINT', interrupt);
    });
    const ended = new Promise<never>((_, fail) => {
      stuck = () =>
        fail(
          new CommandError(
            'It was stopped in the middle of a step: a handler may never return.',
            INTERRUPTED,
          ),
        );
    });
    return await Promise.race([found, ended]);
  } finally {
    process.off('SIGINT', interrupt);
    clearTimeout(patience);
    line.clear();
  }
}

/** In this thread, which hears a signal between two turns of the event loop only. */
const inTurns: Search = (toExplore, stopping, tell) =>
  runExploration(toExplore, async (progress) => {
    tell(progress);
    await new Promise((resume) => setImmediate(resume));
    return Atomics.load(stopping, 0) === 1;
  });

/** In a thread of its own: this one can then hear Ctrl-C where a handler of the user's never returns. */
const inThread: Search = (toExplore, stopping, tell) =>
  new Promise((done, fail) => {
    const workerData: ExploreTask = { ...toExplore, stopping };
    const worker = new Worker(new URL('../explore-thread.js', import.meta.url), { workerData });
    worker.on('error', fail);
    worker.on('message', (said: ExploreMessage) => {
      if ('progress' in said) tell(said.progress);
      else if ('explored' in said) done(said.explored);
      else fail(deserializeError(said.failure));
    });
  });

function progressText({ states, depth, waiting, bytes }: ExploreProgress, seconds: number): string {
  const rate = Math.round(states / Math.max(seconds, 0.001) / 1000);
  const megabytes = Math.ceil(bytes / 2 ** 20);
  return (
    `${whole(states)} states, ${whole(rate)} thousand a second, ${whole(depth)} moves deep; ` +
    `${whole(waiting)} waiting, ${whole(megabytes)} MB`
  );
}
