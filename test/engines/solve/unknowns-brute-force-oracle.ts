import { createRunner, type RunMessage } from '../../../src/engines/simulate/run.js';
import { type Action, flip } from '../../../src/model/actions.js';
import type { AnyRole, Self } from '../../../src/model/role.js';
import type { End, System } from '../../../src/model/system.js';
import type { Value } from '../../../src/model/values/value.js';

/*
 * Enumerates the random choices of a small system by brute force. Losses, crashes and tosses are fixed in advance, and
 * `run` gives the result. It uses neither `solve` nor polynomials.
 */

/** The random choices of one run, and its outcomes. */
export interface EnumeratedRun {
  readonly outcomes: readonly string[];
  /** Each message's link and whether it was lost, excluding those that a partition dropped. */
  readonly messages: readonly { readonly from: number; readonly to: number; readonly lost: boolean }[];
  readonly tosses: readonly { readonly name: string; readonly face: number }[];
  /** Whether each random crash occurs. */
  readonly crashes: readonly { readonly chance: number; readonly happens: boolean }[];
}

const MOST_EVENTS = 150;

/** The fixed choices: the messages to lose, by index, and the tosses that do not show 0, by node and count. */
interface Script {
  readonly lose: readonly number[];
  readonly faces: Readonly<Record<string, number>>;
}

/**
 * Enumerates all runs. Returns null if there are more than `most`, or if one does not terminate.
 *
 * @param sides the number of sides of each toss, by name
 */
export function enumerateRuns(
  system: System,
  sides: Readonly<Record<string, number>>,
  most: number,
): EnumeratedRun[] | null {
  const runs: EnumeratedRun[] = [];
  const random = system.faults.crash.filter(({ chance }) => chance !== undefined);
  for (let bits = 0; bits < 2 ** random.length; bits++) {
    const spared = random.filter((_, i) => (bits & (2 ** i)) === 0);
    const crash = system.faults.crash
      .filter((one) => !spared.includes(one))
      .map(({ chance: _, ...one }) => one);
    const crashes = random.map((one) => ({ chance: one.chance as number, happens: !spared.includes(one) }));
    const found = enumerateScripts(
      { ...system, faults: { ...system.faults, crash } },
      sides,
      most - runs.length,
    );
    if (found === null) return null;
    runs.push(...found.map((one) => ({ ...one, crashes })));
  }
  return runs;
}

/** Starts from the run without losses in which every toss returns 0, and changes one choice at a time. */
function enumerateScripts(
  system: System,
  sides: Readonly<Record<string, number>>,
  most: number,
): Omit<EnumeratedRun, 'crashes'>[] | null {
  const runs: Omit<EnumeratedRun, 'crashes'>[] = [];
  const open: Script[] = [{ lose: [], faces: {} }];
  const seen = new Set([textOf(open[0] as Script)]);
  const changed = (script: Script): void => {
    const text = textOf(script);
    if (!seen.has(text)) open.push(script);
    seen.add(text);
  };
  const runners = new Map<string, ReturnType<typeof createRunner>>();
  for (const { lose, faces } of open) {
    const key = textOf({ lose: [], faces });
    const run = runners.get(key) ?? createRunner(scripted(system, faces), MOST_EVENTS);
    runners.set(key, run);
    const { events, outcomes, finished, ...all } = run({ lose });
    if (!finished) return null;
    const messages = all.messages.filter((one) => !isPartitioned(system, one));
    const shown = events.flatMap(({ kind, node, name, before }) => {
      if (kind !== 'toss') return [];
      const { made, waiting } = before as unknown as Scripted;
      return [{ name: name as string, face: waiting[0] as number, key: keyOf(node, made - waiting.length) }];
    });
    // Every fixed choice must have occurred. Otherwise this repeats another run.
    const laidDown = Object.keys(faces).every((key) => shown.some((one) => one.key === key));
    const lost = messages.filter((one) => one.lost).map(({ number }) => number);
    if (!laidDown || lost.join() !== lose.join()) continue;
    runs.push({
      outcomes: Object.keys(outcomes).filter((name) => outcomes[name]),
      messages,
      tosses: shown.map(({ name, face }) => ({ name, face })),
    });
    for (const { number } of messages.filter((one) => !one.lost)) {
      changed({ lose: [...lose, number].sort((a, b) => a - b), faces });
    }
    for (const { name, face, key } of shown) {
      if (face > 0) continue;
      for (let other = 1; other < (sides[name] as number); other++) {
        changed({ lose, faces: { ...faces, [key]: other } });
      }
    }
    if (open.length > 4 * most || runs.length > most) return null;
  }
  return runs;
}

/** Whether a partition drops the message, so that its loss is not random. */
const isPartitioned = ({ network }: System, { from, to, sent }: RunMessage): boolean =>
  network.partitions.some(({ from: begin, until, groups }) => {
    const groupOf = (node: number) => groups.findIndex((group) => group.includes(node));
    return sent >= begin && sent < until && groupOf(from) !== groupOf(to);
  });

const textOf = ({ lose, faces }: Script) => JSON.stringify([lose, Object.entries(faces).sort()]);
const keyOf = (node: number, count: number) => `${node}/${count}`;

/** The state of a node whose tosses are fixed in advance. */
interface Scripted {
  readonly inner: Value;
  /** The number of tosses made, and the results of those not yet handled. */
  readonly made: number;
  readonly waiting: readonly number[];
}

function scripted(system: System, faces: Script['faces']): System {
  const outcomes = Object.entries(system.outcomes).map(([name, holds]) => [
    name,
    ({ nodes }: End) =>
      holds({
        nodes: nodes.map((node) => ({ ...node, state: (node.state as Scripted | null)?.inner ?? null })),
      }),
  ]);
  return {
    ...system,
    roles: system.roles.map((one) => scriptedRole(one, faces)),
    outcomes: Object.fromEntries(outcomes),
  };
}

function scriptedRole(one: AnyRole, faces: Script['faces']): AnyRole {
  const answer = (given: unknown, before: Omit<Scripted, 'inner'>, { id }: Self) => {
    const [inner, ...actions] = (Array.isArray(given) ? given : [given]) as [Value, ...Action[]];
    let { made } = before;
    const waiting = [...before.waiting];
    const laidDown = actions.map((action) => {
      if (action.action !== 'toss' && action.action !== 'flip') return action;
      waiting.push(faces[keyOf(id, made++)] ?? 0);
      return flip(action.name, 0);
    });
    return [{ inner, made, waiting }, ...laidDown] as never;
  };
  const fresh = { made: 0, waiting: [] };
  const each = <Handler>(handlers: object | undefined, handler: (own: never) => Handler) =>
    Object.fromEntries(Object.entries(handlers ?? {}).map(([name, own]) => [name, handler(own as never)]));
  type Own = (...given: unknown[]) => unknown;
  return {
    start: (self) => answer(one.start(self), fresh, self),
    on: each(
      one.on,
      (own: Own) => (me: Scripted, message: unknown, from: number, self: Self) =>
        answer(own(me.inner, message, from, self), me, self),
    ),
    timer: each(one.timer, (own: Own) => (me: Scripted, self: Self) => answer(own(me.inner, self), me, self)),
    toss: each(
      one.toss,
      (own: Own) => (me: Scripted, _: number, self: Self) =>
        answer(own(me.inner, me.waiting[0], self), { ...me, waiting: me.waiting.slice(1) }, self),
    ),
    stable: (me: Scripted) => ({ kept: one.stable?.(me.inner) ?? null, made: me.made }),
    recover: ({ kept, made }: { kept: unknown; made: number }, self: Self) =>
      answer(
        one.recover === undefined ? one.start(self) : one.recover(kept as never, self),
        { made, waiting: [] },
        self,
      ),
  };
}
