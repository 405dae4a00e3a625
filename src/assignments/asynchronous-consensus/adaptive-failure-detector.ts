import { type Run, run } from '../../engines/simulate/run.js';
import { constant } from '../../model/network.js';
import { type AnyRole, checkRole } from '../../model/role.js';
import { system } from '../../model/system.js';
import { heartbeatSender } from '../../protocols/failure-detector.js';
import { formatValue } from '../../util/argument-checks.js';
import { type Feedback, type Finding, feedback } from '../shared/feedback.js';

const DETECTOR = 1;
/** So many heartbeats, each so many ms after the last: far apart for a timeout of 1 ms. */
const BEATS = 20;
const EVERY = 4;
/** By then anybody has learnt that: half of the heartbeats have come. */
const LEARNT = (BEATS / 2) * EVERY;
const LAST = (BEATS - 1) * EVERY;
/** After so many, a timeout that grows for ever is far too long. */
const MANY_BEATS = 600;
/** A crash must be noticed so soon after the last heartbeat, in ms. */
const SOON = 50;

/**
 * 8.3: a failure detector that learns. Node 0 sends a heartbeat every 4 ms, and the detector begins with a timeout of 1 ms. It is
 * right if after some time it does not suspect a live node any more, and if it notices a crash within 50 ms, however long the node
 * has worked before.
 */
export function learning(answer: AnyRole): Feedback {
  return feedback('8.3', 4, () => {
    const role = checkRole('Your failure detector', answer);
    const alive = watched(role);
    const shape = shapeOf(alive);
    if (shape !== null) return shape;
    const crashed = watched(role, { crashAt: LEARNT });
    return findingOn(alive, crashed) ?? findingOnLong(watched(role, { beats: MANY_BEATS })) ?? right(crashed);
  });
}

/** A run with that detector; node 0 crashes where a time is given, and is silent after its last heartbeat. */
function watched(
  role: AnyRole,
  { beats = BEATS, crashAt }: { readonly beats?: number; readonly crashAt?: number } = {},
): Run {
  const faults = { crash: crashAt === undefined ? [] : [{ node: 0, at: crashAt }] };
  const sending = heartbeatSender({ beats, every: EVERY });
  const network = { delay: constant(1) };
  const pair = system({
    name: 'heartbeats',
    nodes: 2,
    role: (id) => (id === DETECTOR ? role : sending),
    network,
    faults,
  });
  return run(pair, { mostEvents: 100 * beats });
}

/** Whether node 1 suspects node 0, from each of its events on. */
const opinions = ({ events }: Run): { readonly time: number; readonly suspects: unknown }[] =>
  events
    .filter(({ node }) => node === DETECTOR)
    .map(({ time, after }) => ({ time, suspects: (after as { suspects?: unknown } | null)?.suspects }));

/** How long it takes to suspect node 0 after its last sign of life; null where that never happens. */
function noticedAfter(one: Run): number | null {
  const thinks = opinions(one);
  const trusted = thinks.findLastIndex(({ suspects }) => suspects === false);
  const [last, next] = [thinks[trusted], thinks[trusted + 1]];
  return last === undefined || next === undefined ? null : next.time - last.time;
}

function shapeOf(alive: Run): Finding | null {
  const odd = opinions(alive).find(({ suspects }) => typeof suspects !== 'boolean');
  if (odd !== undefined) {
    return {
      verdict: 'wrong shape',
      message: `suspects of its state must be true or false, but at ${odd.time} ms it is ${formatValue(odd.suspects)}.`,
    };
  }
  if (alive.finished) return null;
  return {
    verdict: 'wrong shape',
    message: 'It never comes to rest: it goes on and on without waiting. Does it set a timer of 0 ms?',
  };
}

/** What is wrong with a detector, as a short run shows it. */
function findingOn(alive: Run, crashed: Run): Finding | null {
  const names = ['A', 'B'];
  const thinks = opinions(alive).filter(({ time }) => time <= LAST);
  const shows = { run: alive, names };
  const neverWrong = thinks.every(({ suspects }) => suspects === false);
  const notices = opinions(crashed).at(-1)?.suspects === true;
  if (neverWrong) {
    return {
      verdict: 'known mistake',
      message: notices
        ? 'It begins with a timeout that is long enough. But B does not know how often A sends a heartbeat: begin with 1 ms, and learn.'
        : 'B never suspects A. When the timer runs out, there was silence for too long: then B must suspect it.',
      ...shows,
    };
  }
  if (!notices) {
    return {
      verdict: 'known mistake',
      message: `A crashes at ${LEARNT} ms, and B does not notice. Does B start the timer again with each heartbeat?`,
      run: crashed,
      names,
    };
  }
  const first = thinks.findIndex(({ suspects }) => suspects === true);
  if (thinks.slice(first).every(({ suspects }) => suspects === true)) {
    return {
      verdict: 'known mistake',
      message:
        'Once B suspects A, it suspects it for ever, although more heartbeats arrive. A heartbeat says that A is alive.',
      ...shows,
    };
  }
  const late = thinks.find(({ time, suspects }) => time > LEARNT && suspects === true);
  if (late !== undefined) {
    return {
      verdict: 'known mistake',
      message: `A is alive, and after ${BEATS / 2} heartbeats B still suspects it at ${late.time} ms. When a heartbeat comes from a node that B suspects, the timeout was too short: make it longer, by 1 ms at least.`,
      ...shows,
    };
  }
  const after = noticedAfter(crashed);
  if (after !== null && after > SOON) {
    return {
      verdict: 'known mistake',
      message: `A crashes at ${LEARNT} ms, and B notices it more than ${SOON} ms later. A sends a heartbeat every ${EVERY} ms, so a much shorter timeout is enough.`,
      run: crashed,
      names,
    };
  }
  return null;
}

/** What is wrong with a detector that is right for a while. */
function findingOnLong(long: Run): Finding | null {
  const after = noticedAfter(long);
  if (after === null || after > SOON) {
    return {
      verdict: 'known mistake',
      message: `After ${MANY_BEATS.toLocaleString('en')} heartbeats A crashes, and B ${after === null ? 'never notices' : `needs more than ${SOON} ms to notice`}. The timeout grows with each heartbeat: let it grow only when B has made a mistake.`,
    };
  }
  const late = opinions(long).find(
    ({ time, suspects }) => time > LEARNT && time <= (MANY_BEATS - 1) * EVERY && suspects === true,
  );
  if (late === undefined) return null;
  return {
    verdict: 'known mistake',
    message: `A is alive, and B still suspects it at ${formatValue(late.time)} ms. Does the timeout become shorter again?`,
  };
}

const right = (crashed: Run): Finding => ({
  verdict: 'right',
  message:
    'B suspects A wrongly a few times, and then never again; and it still notices a crash. It has found out by itself how often A sends a heartbeat.',
  run: crashed,
  names: ['A', 'B'],
});
