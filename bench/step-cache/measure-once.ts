/* Prints the CPU seconds and the result of one loss curve. Arguments: the protocol, 'loop' or 'compare', and a built clone. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const [protocol, way, clone] = process.argv.slice(2) as ['phaseKing' | 'oralMessages', string, string];
const library: typeof import('quorumlab') = await import(pathToFileURL(join(clone, 'dist', 'index.js')).href);

const NODES = 7;
const TRIALS = 1000;

type Message = { type: string };
type Handler = (...args: unknown[]) => unknown;
type Handlers = { start: Handler; on: Record<string, Handler>; timer: Record<string, Handler> };
type Event = { from: number; to: number; message: Message | null; timer: string };

/** A seeded event loop that checks nothing and searches no inputs. Every message takes 1 ms. Counts the trials with agreement. */
function runPlainLoop(handlers: Handlers, loss: number): number {
  const selves = Array.from({ length: NODES }, (_, id) => ({ id, input: 1, nodes: NODES }));
  let seed = 1;
  let agreed = 0;
  for (let trial = 0; trial < TRIALS; trial++) {
    const due: Event[][] = [];
    const states: unknown[] = [];
    const decided = new Set<unknown>();
    let now = 0;
    const schedule = (delay: number, event: Event): void => {
      due[now + delay] ??= [];
      due[now + delay]?.push(event);
    };
    const post = (from: number, to: number, message: Message): void => {
      seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0;
      if (seed / 2 ** 32 >= loss) schedule(1, { from, to, message, timer: '' });
    };
    const apply = (id: number, result: unknown): void => {
      states[id] = Array.isArray(result) ? result[0] : result;
      if (!Array.isArray(result)) return;
      for (const one of result.slice(1)) {
        if (one.action === 'send') post(id, one.to, one.message);
        else if (one.action === 'decide') decided.add(one.value);
        else if (one.action === 'setTimer')
          schedule(one.delay, { from: id, to: id, message: null, timer: one.name });
        else for (let to = 0; to < NODES; to++) if (to !== id) post(id, to, one.message);
      }
    };
    for (const self of selves) apply(self.id, handlers.start(self));
    for (; now < due.length; now++)
      for (const { from, to, message, timer } of due[now] ?? []) {
        if (message) apply(to, handlers.on[message.type]?.(states[to], message, from, selves[to]));
        else apply(to, handlers.timer[timer]?.(states[to], selves[to]));
      }
    agreed += Number(decided.size === 1);
  }
  return agreed;
}

const loss = library.range(0, 0.4, 0.05);
const role = protocol === 'phaseKing' ? library.phaseKingNode(1, 2) : library.oralGeneral(2, 2);
const start = process.cpuUsage();
const result =
  way === 'loop'
    ? loss.map((rate) => runPlainLoop(role as unknown as Handlers, rate))
    : library.compare(library[protocol], { nodes: NODES, loss }, { trials: TRIALS, workers: 1 });
const { user, system } = process.cpuUsage(start);
console.log(JSON.stringify({ seconds: (user + system) / 1e6, result: JSON.stringify(result) }));
