import { fuzz } from '../../engines/fuzz/fuzz.js';
import { consistency, termination, unanimity } from '../../engines/properties/properties.js';
import { type Run, run } from '../../engines/simulate/run.js';
import { machine } from '../../model/machine/machine.js';
import type { AnyRole } from '../../model/role.js';
import { system } from '../../model/system.js';
import { listNodes } from '../../util/algorithms/collections.js';
import { assignment } from '../authoring/assignment.js';
import { verify } from '../authoring/verify.js';
import { createRole } from '../byzantine-lab/lab-model.js';
import type { Finding } from '../shared/feedback.js';

const NAME = 'your phase king';
const PROPERTIES = [consistency, unanimity, termination];
const TYPES = ['Vote', 'Propose', 'King'];
const ROUND_MS = 2;
const SEARCH_STEPS = 30_000;
const MAX_EVENTS = 10_000;

type Message = { type: string; phase: number; bit: number };

/** For each type of message, how many of the nodes with the highest ids hear one bit. The rest hear the other. */
type Camps = { readonly [type: string]: number };

/** Creates a traitor that divides the loyal nodes when it is king, and again in the last phase. */
const createDivider = (traitors: number, bit: number, camps: Camps): AnyRole =>
  machine<{ round: number }, Message>({
    state: () => ({ round: 0 }),
    start(_, node) {
      node.setTimer('round', 0);
    },
    timer: {
      round(me, node) {
        const type = TYPES[me.round % TYPES.length] as string;
        const phase = Math.floor(me.round / TYPES.length);
        if (phase === (type === 'King' ? node.id : traitors)) {
          for (const to of listNodes(node.nodes).slice(traitors))
            node.send(to, { type, phase, bit: to >= node.nodes - (camps[type] ?? 0) ? bit : 1 - bit });
        }
        me.round += 1;
        if (me.round < TYPES.length * (traitors + 1)) node.setTimer('round', ROUND_MS);
      },
    },
  });

/**
 * Tries to make one node sure of a bit that the only loyal king does not adopt. A wrong threshold shows only if the lies of
 * three rounds fit together, which `fuzz` is slow to achieve, so this tries every size of the camps.
 */
function attackThresholds(role: AnyRole, nodes: number, traitors: number): Finding | undefined {
  const inputs = listNodes(nodes).map((node) => node % 2);
  const sizes = listNodes(nodes - traitors).slice(1);
  const dividers = [0, 1].flatMap((bit) =>
    sizes.flatMap((holders) =>
      sizes.map((proposers) => createDivider(traitors, bit, { King: holders, Vote: proposers, Propose: 1 })),
    ),
  );
  for (const divider of dividers) {
    const byzantine = Object.fromEntries(listNodes(traitors).map((node) => [node, divider]));
    const attacked = system({ name: NAME, nodes, role, inputs, faults: { byzantine } });
    const one = run(attacked, { limits: { events: MAX_EVENTS } });
    const violated = [consistency, termination].find(({ holds }) => !holds(one.end, attacked));
    if (violated === undefined) continue;
    if (violated === termination && !one.finished)
      return {
        verdict: 'not checked',
        message: `A run had not ended after ${MAX_EVENTS.toLocaleString('en')} events.`,
      };
    const lastPhase = TYPES.length * ROUND_MS * traitors;
    return {
      verdict: 'wrong',
      property: violated.name,
      message: `The run below violates '${violated.name}'. The diagram starts at ${lastPhase} ms.`,
      run: one,
      diagram: { from: lastPhase, label: 'bit', timerNames: false },
    };
  }
  return undefined;
}

/** Says what the loyal nodes sent and decided, which is hard to read from a diagram with this many arrows. */
function describeRun({ messages, byzantine, end }: Run, phases: number): string {
  const loyal = listNodes(end.nodes.length).filter((node) => !byzantine.includes(node));
  const formatBits = (getBits: (node: number) => readonly unknown[]): string =>
    loyal.map((node) => [...new Set(getBits(node))].join('/') || '–').join(' ');
  const formatSent = (type: string, phase: number): string =>
    formatBits((node) =>
      messages.flatMap(({ from, message }) => {
        const sent = message as Message;
        return from === node && sent.type === type && sent.phase === phase ? [sent.bit] : [];
      }),
    );
  const rows = listNodes(phases).map(
    (phase) => `in phase ${phase}, ${TYPES.map((type) => `${type} [${formatSent(type, phase)}]`).join(', ')}`,
  );
  const decisions = formatBits((node) => end.nodes[node]?.decisions ?? []);
  return `The loyal nodes [${loyal.join(' ')}] send: ${rows.join('; ')}. They decide [${decisions}].`;
}

function attackWithSearch(role: AnyRole, nodes: number, traitors: number): Finding {
  const inputs = listNodes(nodes).map((node) => node % 2);
  return verify(system({ name: NAME, nodes, role, inputs }), {
    engine: fuzz,
    properties: PROPERTIES,
    faults: { byzantine: traitors },
    timing: 'synchronous',
    failFast: true,
    limits: { steps: SEARCH_STEPS },
  });
}

const checkSize =
  (nodes: number, traitors: number) =>
  (answer: unknown): Finding => {
    const role = createRole(answer, traitors, 'repairedKing(traitors)');
    const searched = attackWithSearch(role, nodes, traitors);
    const found =
      searched.verdict === 'right' ? (attackThresholds(role, nodes, traitors) ?? searched) : searched;
    const account = found.run ? ` ${describeRun(found.run, traitors + 1)}` : '';
    return { ...found, message: `${found.message} Here n = ${nodes} and k = ${traitors}.${account}` };
  };

/** The phase king with three rounds per phase, repaired so that it tolerates k traitors among n > 3k nodes. */
export const repairedKing = assignment<(traitors: number) => AnyRole>({
  name: 'repairedKing',
  points: 4,
  checks: {
    'four nodes': { points: 2, run: checkSize(4, 1) },
    'five nodes': checkSize(5, 1),
    'two traitors': checkSize(7, 2),
  },
});
