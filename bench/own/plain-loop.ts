/* The event loop that a student would write instead. It changes states in place, is seeded, copies each message, and validates the final states. */
import seedrandom from 'seedrandom';
import type { OwnProtocol } from './protocols.ts';

function copy<Data>(value: Data): Data {
  if (value === null || typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value))
    return value;
  if (Array.isArray(value)) return value.map(copy) as Data;
  if (Object.getPrototypeOf(value) !== Object.prototype) throw new Error('A value is not plain data.');
  const result: Record<string, unknown> = {};
  for (const key in value) result[key] = copy(value[key]);
  return result as Data;
}

const random = seedrandom.alea('1');

/** Runs one trial with delays from 1 to 3 ms, and returns whether all nodes have decided. */
export function runPlainLoop({ handlers, nodes }: OwnProtocol, loss: number): boolean {
  const queue: { time: number; action: () => void }[] = [];
  const decided = new Set<number>();
  let now = 0;
  function after(wait: number, action: () => void): void {
    let place = queue.length;
    while (place > 0 && (queue[place - 1]?.time as number) > now + wait) place--;
    queue.splice(place, 0, { time: now + wait, action });
  }
  function send(from: number, to: number, message: { type: string }): void {
    const sent = copy(message);
    if (random() >= loss)
      after(1 + 2 * random(), () =>
        handlers.on?.[sent.type]?.(states[to], sent, from, contexts[to] as never),
      );
  }
  const states = Array.from({ length: nodes }, (_, id) => handlers.state({ id, nodes, input: id % 2 }));
  const contexts: object[] = states.map((me, id) => ({
    id,
    nodes,
    input: id % 2,
    send: (to: number, message: { type: string }) => send(id, to, message),
    broadcast(message: { type: string }) {
      for (let to = 0; to < nodes; to++) if (to !== id) send(id, to, message);
    },
    setTimer: (name: string, wait: number) =>
      after(wait, () => handlers.timer?.[name]?.(me, contexts[id] as never)),
    decide: () => decided.add(id),
  }));
  for (const [id, me] of states.entries()) handlers.start?.(me, contexts[id] as never);
  for (let event = queue.shift(); event !== undefined; event = queue.shift()) {
    now = event.time;
    event.action();
  }
  copy(states);
  return decided.size === nodes;
}
