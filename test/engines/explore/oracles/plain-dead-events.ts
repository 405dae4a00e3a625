import type { Effect, NodeEvent } from '../../../../src/model/event.js';
import { type Local, localStep, UNSTARTED } from '../../../../src/model/step/local-step.js';
import type { System } from '../../../../src/model/system.js';
import { canonicalJson, type Value } from '../../../../src/model/values/value.js';
import { type Faults, memoize, type State } from './plain-search.js';

/*
 * A naive definition of dead events, computed as a fixed point. A message or timer is dead if its node will ignore
 * it, whatever the node handles first. Every order of the events that a node could receive counts, even if no run has
 * that order.
 */

const text = (value: unknown) => canonicalJson(value, 'it');
const from = <Thing>(value: string) => JSON.parse(value) as Thing;

/** Returns a function that removes dead events from a state, or null if the analysis exceeds `most` local steps. */
export function plainDead(system: System, faults: Faults, most: number): ((state: State) => State) | null {
  const events = system.roles.map((_, node) => new Set([text({ event: 'start' }), ...faultsOf(node)]));
  const locals = system.roles.map((_, node) => {
    const { after, effects } = localStep(system, node, UNSTARTED, { event: 'start' });
    return new Set([text(effects.length === 0 && after.decisions.length === 0 ? after : UNSTARTED)]);
  });
  function faultsOf(node: number): string[] {
    const { crash = 0, recover = 0 } = faults;
    const may =
      !(node in system.faults.byzantine) && (typeof crash === 'object' ? crash.nodes.includes(node) : true);
    const crashes = (typeof crash === 'object' ? crash.atMost : crash) > 0;
    return [
      ...(may && crashes ? [text({ event: 'crash' })] : []),
      ...(may && recover > 0 ? [text({ event: 'recover' })] : []),
    ];
  }

  type Outcome = { after: string; effects: Effect[] };
  const known = new Map<string, Outcome[] | null>();
  let steps = 0;
  /** Every result of an event, including its tosses, or null if the event is not enabled. */
  function outcomes(node: number, local: string, event: string): Outcome[] | null {
    const key = JSON.stringify([node, local, event]);
    let found = known.get(key);
    if (found === undefined) {
      found = computeOutcomes(node, from<Local>(local), from<NodeEvent>(event));
      known.set(key, found);
      steps += 1;
    }
    return found;
  }
  function computeOutcomes(node: number, local: Local, event: NodeEvent): Outcome[] | null {
    const { up, started } = local;
    const can = { start: up && !started, crash: up, recover: !up } as { [event: string]: boolean };
    if (!(can[event.event] ?? (started || !up))) return null;
    const finish = (after: Local, effects: readonly Effect[], tosses: readonly Effect[]): Outcome[] => {
      const [toss, ...rest] = tosses as Extract<Effect, { action: 'toss' }>[];
      if (toss === undefined) return [{ after: text(after), effects: [...effects] }];
      return Array.from({ length: toss.sides }, (_, face) => face).flatMap((face) => {
        if (toss.chance === 1 - face) return [];
        const next = localStep(system, node, after, { event: 'toss', name: toss.name, face });
        const more = next.effects.filter(({ action }) => action === 'toss');
        return finish(next.after, [...effects, ...next.effects], [...rest, ...more]);
      });
    };
    const { after, effects } = localStep(system, node, local, event);
    return finish(
      after,
      effects,
      effects.filter(({ action }) => action === 'toss'),
    );
  }

  const leads = system.roles.map(() => new Map<string, Set<string>>());
  for (let before = -1; before !== steps; ) {
    before = steps;
    for (const node of system.roles.keys()) {
      for (const local of [...(locals[node] as Set<string>)]) {
        for (const event of [...(events[node] as Set<string>)]) {
          for (const { after, effects } of outcomes(node, local, event) ?? []) {
            locals[node]?.add(after);
            leads[node]?.set(local, (leads[node]?.get(local) ?? new Set<string>()).add(after));
            for (const effect of effects) {
              if (effect.action === 'send') {
                events[effect.to]?.add(text({ event: 'message', from: node, message: effect.message }));
              } else if (effect.action !== 'toss') {
                events[node]?.add(text({ event: 'timer', name: effect.name }));
              }
            }
          }
          if (steps > most) return null;
        }
      }
    }
  }

  const isIgnored = (node: number, local: string, event: string): boolean => {
    const found = outcomes(node, local, event);
    if (found === null) return true;
    return found.length === 1 && found[0]?.after === local && found[0].effects.length === 0;
  };
  const textOf = memoize((local: Local) => text(local));
  const answers = memoize((_: string) => new Map<string, boolean>());
  const isDead = (node: number, local: Local, event: string): boolean => {
    const known = answers(`${node} ${textOf(local)}`);
    const answer = known.get(event) ?? ignoredFrom(node, textOf(local), event);
    known.set(event, answer);
    return answer;
  };
  const ignoredFrom = (node: number, start: string, event: string): boolean => {
    const reached = new Set([start]);
    for (const local of reached) {
      if (!isIgnored(node, local, event)) return false;
      for (const next of leads[node]?.get(local) ?? []) reached.add(next);
    }
    return true;
  };
  const delivery = memoize((one: string) => {
    const { from: sender, to, message } = from<{ from: number; to: number; message: Value }>(one);
    return { node: to, event: text({ event: 'message', from: sender, message }) };
  });
  const timeout = memoize((one: string) => {
    const { node, name } = from<{ node: number; name: string }>(one);
    return { node, event: text({ event: 'timer', name }) };
  });
  const isAlive =
    ({ locals }: State, parseEvent: typeof delivery) =>
    (one: string): boolean => {
      const { node, event } = parseEvent(one);
      return !isDead(node, locals[node] as Local, event);
    };
  return (state) => ({
    ...state,
    messages: state.messages.filter(isAlive(state, delivery)),
    timers: state.timers.filter(isAlive(state, timeout)),
  });
}
