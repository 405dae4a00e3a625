import type { AnyRole } from 'quorumlab';
import type { Subject } from '../subject.ts';
import {
  createProcess,
  type Input,
  type Packet,
  type Process,
  searchStates,
  takeStep,
} from './role-interpreter.ts';

interface World {
  readonly processes: readonly Process[];
  /** The packets as sorted JSON, so that equal worlds have equal text. */
  readonly inFlight: readonly string[];
  readonly mayLose: boolean;
  /** If present, the link between the other two nodes is broken. */
  readonly hub?: number;
}

function advance(role: AnyRole, world: World, id: number, input: Input): World {
  const [next, sent] = takeStep(role, world.processes[id]!, input);
  const carried = sent.filter(({ from, to }) => world.hub === undefined || [from, to].includes(world.hub));
  const inFlight = [...world.inFlight, ...carried.map((packet) => JSON.stringify(packet))].sort();
  return { ...world, processes: world.processes.with(id, next), inFlight };
}

function listSuccessors(role: AnyRole, world: World): World[] {
  const timeouts = world.processes.flatMap(({ timers }, id) =>
    Object.keys(timers).map((timer) => advance(role, world, id, { timer })),
  );
  const deliveries = world.inFlight.flatMap((text, i) => {
    const packet: Packet = JSON.parse(text);
    const rest = { ...world, inFlight: world.inFlight.toSpliced(i, 1) };
    return [advance(role, rest, packet.to, packet), ...(world.mayLose ? [{ ...rest, mayLose: false }] : [])];
  });
  return [...timeouts, ...deliveries];
}

/**
 * Tries every schedule with at most one loss. Crashes need no search: for safety, a crashed node is only a slow one.
 * Termination is judged where a run ends, so a livelock would show up as a disagreement with the check.
 */
function judgeCandidate(
  role: AnyRole,
  needsValidity = false,
  faults: Pick<World, 'mayLose' | 'hub'> = { mayLose: true },
): true | string | null {
  const decidedAnywhere = new Set<unknown>();
  for (const inputs of ['011', '101', '110', '100', '010', '001', '000', '111']) {
    const processes = [...inputs].map((bit, id) => createProcess(id, 3, Number(bit)));
    let first: World = { processes, inFlight: [], ...faults };
    for (const id of processes.keys()) first = advance(role, first, id, 'start');
    const verdict = searchStates(
      first,
      (world) => {
        const values = new Set(world.processes.flatMap(({ decisions }) => decisions));
        if (values.size > 1) return `It violates agreement for ${inputs}.`;
        if (needsValidity && [...values].some((value) => !inputs.includes(String(value))))
          return `It violates validity for ${inputs}.`;
        for (const value of values) decidedAnywhere.add(value);
        const successors = listSuccessors(role, world);
        const isBlocked =
          successors.length === 0 && world.processes.some(({ decisions }) => decisions.length === 0);
        return isBlocked ? `It violates termination for ${inputs}.` : successors;
      },
      5000,
    );
    if (verdict !== true) return verdict;
  }
  const decided = JSON.stringify([...decidedAnywhere].sort());
  return decided === '[0,1]' || `Over all inputs, it decides ${decided}.`;
}

function judgeWithBrokenLinks(role: AnyRole): true | string | null {
  for (const faults of [{ mayLose: true }, ...[0, 1, 2].map((hub) => ({ mayLose: false, hub }))]) {
    const verdict = judgeCandidate(role, true, faults);
    if (verdict !== true) return verdict;
  }
  return true;
}

const RELAY = `const answer = machine({
  state: () => ({}),
  start(me, node) { if (node.id === 0) node.toEveryone({ type: 'Vote', bit: node.input }); },
  on: {
    Vote(me, vote, from, node) {
      node.decide(vote.bit);
      if (from === 0 && node.id !== 0) node.send(3 - node.id, vote);
    },
  },
});`;

export const subjects: Subject[] = [
  {
    id: 'brokenLink',
    designs: {
      'followers relay': RELAY,
      'everybody floods once': `const answer = machine({
        state: ({ id }) => ({ hasSent: id === 2 }),
        start(me, node) { if (me.hasSent) node.toEveryone({ type: 'Vote', bit: node.input }); },
        on: {
          Vote(me, vote, from, node) {
            node.decide(vote.bit);
            if (!me.hasSent) node.broadcast(vote);
            me.hasSent = true;
          },
        },
      });`,
    },
    oracle: judgeWithBrokenLinks,
    sample: 6,
  },
  {
    id: 'candidate',
    designs: {
      'leader repeats': `const answer = machine({
        state: () => ({}),
        start(me, node) {
          if (node.id !== 0) return;
          node.decide(node.input);
          for (let copy = 0; copy < 2; copy += 1) node.broadcast({ type: 'Vote', bit: node.input });
        },
        on: { Vote(me, { bit }, from, node) { node.decide(bit); } },
      });`,
      'followers relay': RELAY,
      'leader resends once': `const answer = machine({
        state: () => ({ silent: [1, 2] }),
        start(me, node) {
          if (node.id > 0) return;
          node.toEveryone({ type: 'Vote', bit: node.input });
          node.setTimer('resend', 3);
        },
        on: {
          Vote(me, { bit }, from, node) {
            node.decide(bit);
            node.send(from, { type: 'Heard' });
          },
          Heard(me, heard, from) { me.silent = me.silent.filter((id) => id !== from); },
        },
        timer: { resend(me, node) { for (const id of me.silent) node.send(id, { type: 'Vote', bit: node.input }); } },
      });`,
      'everybody votes twice': `const answer = machine({
        state: () => ({ bits: [null, null, null] }),
        start(me, node) {
          node.toEveryone({ type: 'Vote', bit: node.input });
          node.broadcast({ type: 'Vote', bit: node.input });
        },
        on: {
          Vote(me, { bit }, from, node) {
            me.bits[from] = bit;
            if (!me.bits.includes(null)) node.decide(me.bits.filter((one) => one === 1).length >= 2 ? 1 : 0);
          },
        },
      });`,
    },
    oracle: judgeCandidate,
    sampledDesigns: ['leader repeats', 'followers relay', 'leader resends once'],
    sample: 15,
  },
];
