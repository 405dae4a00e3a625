/** The attacks come from the search, so these tests hold for whichever one it finds. They use the built library. */
// @module-tag long
import {
  always,
  attackIn,
  consistency,
  explain,
  type FuzzOptions,
  type FuzzVerdict,
  fuzz,
  machine,
  type Run,
  type SignatureKind,
  type System,
  signingWith,
  spaceTime,
  system,
} from 'quorumlab';
import { describe, expect, test } from 'vitest';
import { type ModelName, prepare } from '../../engines/models/byzantine/index.js';
import { addForRelease } from '../../support/release-tier.js';

function findAttack(target: System, options: FuzzOptions) {
  const found = fuzz(target, { workers: 1, failFast: true, ...options });
  const verdict = found.properties.find((one) => one.verdict === 'violated')!;
  return { verdict, ...attackIn(found) };
}

const NODES = String.raw`[Nn]odes? \d+(?:(?:, | and )\d+)*`;
const readNodes = (text: string) => (text.match(/\d+/g) ?? []).map(Number);
const findAll = (line: string, pattern: string) => [...line.matchAll(new RegExp(pattern, 'g'))];
const typeOf = (message: unknown) => (message as { type: string }).type;

/** Reads a story back, and lists what is false in it, and the lies and decisions that it omits. */
function findErrors(story: string, { run, times = [] }: FuzzVerdict): string[] {
  const { events, messages, byzantine } = run as Run;
  const errors: string[] = [];
  const untoldLies = new Set(messages.filter(({ sentBy }) => sentBy === null));
  const untoldDecisions = new Set(events.filter(({ decided }) => decided !== undefined));
  const lines = story.split('\n');
  let latest = 0;
  let round: { field: string; number: number } | null = null;

  for (const line of lines.slice(0, -1)) {
    const demand = (isTrue: unknown, what: string) => isTrue || errors.push(`${what}: ${line}`);
    const heading = /^(\w+) (\d+), from [\d.]+ ms:$/.exec(line);
    if (heading) round = { field: heading[1]!.toLowerCase(), number: Number(heading[2]) };
    if (!line.startsWith(' ')) continue;
    const when = /^ {2}(?:At|From) ([\d.]+)(?: to ([\d.]+))? ms/.exec(line);
    const [from, to] = when ? [Number(when[1]), Number(when[2] ?? when[1])] : [0, Infinity];
    const isNow = (step: number) => times[step]! > from - 0.0006 && times[step]! < to + 0.0006;
    if (when) demand(from >= latest, 'out of order');
    latest = Math.max(latest, from);

    for (const [, name, nodes] of findAll(line, `timer '(.*?)' fires at (${NODES})`)) {
      for (const node of readNodes(nodes!))
        demand(
          events.some((one) => one.node === node && one.name === name && isNow(one.time)),
          'no such timeout',
        );
    }
    for (const [, sender, type, rest] of findAll(
      line,
      String.raw`ode (\d+) \(traitor\) sends (\w+)(?:\(.*?\))? ((?:twice |\d+ times )?to node[^.]*)\.`,
    )) {
      for (const [, often, nodes] of findAll(
        rest!,
        String.raw`(twice |\d+ times )?to (${NODES})(?! times)`,
      )) {
        const count = often === 'twice ' ? 2 : Number.parseInt(often ?? '1', 10);
        for (const node of readNodes(nodes!).flatMap((one) => Array(count).fill(one))) {
          const lie = [...untoldLies].find(
            (one) =>
              one.from === Number(sender) &&
              one.to === node &&
              typeOf(one.message) === type &&
              isNow(one.sent),
          );
          demand(lie && untoldLies.delete(lie), 'no such lie');
          if (!lie || !round) continue;
          const counters = events
            .filter((one) => one.time <= lie.arrived! && !byzantine.includes(one.node))
            .flatMap(({ after }) => (after as Record<string, number>)[round!.field] ?? []);
          demand(counters.length === 0 || Math.max(...counters) === round.number, 'wrong round');
        }
      }
    }
    for (const sentence of line
      .trim()
      .replace(/^(At|From) .*? ms, /, '')
      .split(/(?<=\.) (?=[A-Z])/)) {
      const subjects = readNodes(new RegExp(`^${NODES}`).exec(sentence)?.[0] ?? '');
      const decision = /\bdecides? (.*?)(?: while .*)?\.$/.exec(sentence)?.[1];
      for (const node of subjects) {
        if (decision !== undefined) {
          const event = [...untoldDecisions].find((one) => one.node === node && isNow(one.time));
          demand(event && untoldDecisions.delete(event), 'no such decision');
          demand(typeof event?.decided === 'object' || String(event?.decided) === decision, 'wrong decision');
        }
        for (const [, type, nodes] of findAll(
          sentence,
          String.raw`receive[sd]? (?:the )?([A-Z]\w+)(?: messages|\(.*?\))? from (${NODES})`,
        )) {
          const got = events.filter(
            (one) => one.node === node && one.message && times[one.time]! < to + 0.0006,
          );
          for (const sender of readNodes(nodes!))
            demand(
              got.some((one) => one.from === sender && typeOf(one.message) === type),
              'not received',
            );
        }
        for (const [, type] of findAll(sentence, String.raw`sends? ([A-Z]\w+)\(`)) {
          const isSent = messages.some(
            (one) => one.from === node && typeOf(one.message) === type && isNow(one.sent),
          );
          const isOwn = events.some(
            (one) => one.from === node && one.node === node && typeOf(one.message) === type,
          );
          demand(isSent || isOwn, 'not sent');
        }
      }
      for (const [, type, senders, receivers] of findAll(
        sentence,
        `holds back the (\\w+) from (${NODES}) to (${NODES})`,
      )) {
        const isHeld = (sender: number, receiver: number) =>
          messages.some(
            (one) =>
              one.from === sender &&
              one.to === receiver &&
              typeOf(one.message) === type &&
              isNow(one.sent) &&
              (one.arrived === null ||
                events.some(({ kind, time }) => kind === 'timer' && time > one.sent && time < one.arrived!)),
          );
        demand(
          readNodes(senders!).every((one) => readNodes(receivers!).every((other) => isHeld(one, other))),
          'not held',
        );
      }
    }
  }
  return [
    ...errors,
    ...[...untoldLies].map(({ number }) => `lie ${number} is not told`),
    ...[...untoldDecisions].map(({ node }) => `the decision of node ${node} is not told`),
  ];
}

describe('the story of a generated attack', () => {
  const CASES: [ModelName, string][] = [
    ['oral messages', 'late-accepted'],
    ['oral messages', 'sender-unchecked'],
    ['Dolev-Strong', 'one-round-short'],
    ['phase king', 'duplicates'],
    ['Bracha', 'no-amplification'],
    ['signed echo', 'endorses-twice'],
    ['PBFT', 'no-commit-phase'],
    ['Tendermint', 'no-lock'],
  ];

  test.each(CASES)('on %s with the bug %s is true, in order, and has every lie and decision', (name, bug) => {
    for (const seed of [1, ...addForRelease(2, 3)]) {
      const { story, verdict } = findAttack(...prepare(name, { bug }, { seed }));
      expect(findErrors(story, verdict)).toEqual([]);
      expect(story).not.toMatch(/undefined|NaN|\.signed to|\d signs /);
      expect(story.split('\n').at(-1)).toContain(`violates '${verdict.name}'.`);
    }
  });

  test('fails that check if it is altered', () => {
    const { story, verdict } = findAttack(...prepare('Dolev-Strong', { bug: 'no-round-rule' }));
    const alterations = [
      story.replace(/.*\(traitor\).*\n/, ''),
      story.replace('Round 2', 'Round 3'),
      story.replace('At 4 ms', 'At 3 ms'),
      story.replace(/decides (\d)/, 'decides 7'),
    ];
    for (const altered of alterations) expect(findErrors(altered, verdict)).not.toEqual([]);
  });

  test('has the same numbered rounds as the diagram', () => {
    const { story, run } = findAttack(...prepare('Dolev-Strong', { bug: 'repeated-signers' }));
    const labels = (spaceTime(run).layout.annotations as { text: string }[]).map(({ text }) => text);
    const bands = labels.flatMap((text) => /^(?:round )?(\d)$/.exec(text)?.[1] ?? []);
    expect(bands).toEqual(['1', '2', '3']);
    expect(findAll(story, String.raw`Round (\d), from`).map(([, number]) => number)).toEqual(bands);
    expect(spaceTime(run, { rounds: false }).alt).not.toContain('bands');
  });

  test('says in which round a loyal commander would have sent a late order', () => {
    const { story } = findAttack(...prepare('oral messages', { bug: 'late-accepted' }, { values: [0, 1] }));
    expect(story).toMatch(
      /Round 2, from 2 ms:\n.*sends Order\(path \[0\], value 1\).* would have sent this to node \d in round 1\./s,
    );
  });
});

describe('the comparison with a loyal node', () => {
  const { sign } = signingWith('symbolic');
  type Note = { type: 'Note'; [field: string]: unknown };

  /** Node 0 sends `note` to node 1 or 2. Node 1 decides on a note from node 0 that passes `accepts`, and node 0 must be a traitor. */
  function tell(
    note: object,
    to: number,
    accepts: (note: Note) => boolean,
    state = {},
    store = (_: Note) => ({}),
    lies = {},
  ) {
    const role = machine<object, never>({
      state: () => state,
      start(_, node) {
        if (node.id === 0) node.send(to, { type: 'Note', ...note } as never);
        // A traitor may pass this copy on to anyone.
        if (node.id === 2) node.send(0, { type: 'Note', ...note } as never);
      },
      on: {
        Note(me: object, received: Note, from: number, node: { id: number; decide(value: number): void }) {
          if (node.id !== 1 || from !== 0 || !accepts(received)) return;
          Object.assign(me, store(received));
          node.decide(1);
        },
      },
    });
    const betrayed = always('loyal', ({ nodes }) => !nodes[0]?.byzantine || nodes[1]?.decided === undefined);
    const options = {
      properties: [betrayed],
      limits: { steps: 50_000 },
      faults: { byzantine: 1 },
      timing: 'synchronous',
      ...lies,
    } as const;
    return findAttack(system({ nodes: 3, role }), options);
  }

  test('is left out where a traitor does what a loyal node does', () => {
    const { story } = tell({ bit: 1 }, 1, ({ bit }) => bit === 1);
    expect(story).toContain('(traitor) sends Note(bit 1) to node 1. Node 1 decides 1.');
  });

  test('does not deny a message that a loyal node sends to another receiver', () => {
    expect(tell({ bit: 1 }, 2, () => true).story).toContain(
      'A loyal node would have sent no Note to node 1 by then.',
    );
  });

  test('does not blame the signature for a missing field', () => {
    const seal = sign(0, 'yes');
    const { story } = tell(
      { by: 0, seal },
      1,
      (note) => note.seal === seal && !('by' in note),
      {},
      undefined,
      { malformed: true },
    );
    expect(story).toContain('A loyal node would have sent it to node 1 with other contents in by.');
  });

  test('names the input without which a loyal node would be silent too', () => {
    const role = machine<object, { type: 'Alarm' }, string | null>({
      state: () => ({}),
      start(_, node) {
        node.setTimer('deadline', 5);
        if (node.input === 'fire') node.send(1, { type: 'Alarm' });
      },
      on: { Alarm: (me) => void Object.assign(me, { isWarned: true }) },
      timer: {
        deadline(me, node) {
          if (node.id === 1 && !('isWarned' in me)) node.decide('stay');
        },
      },
    });
    const betrayed = always('warned', ({ nodes }) => !nodes[0]?.byzantine || nodes[1]?.decided === undefined);
    const stories = [1, 2, 3, 4].map(
      (seed) =>
        findAttack(system({ nodes: 3, role, inputs: ['fire', null, null] }), {
          properties: [betrayed],
          faults: { byzantine: 1 },
          timing: 'synchronous',
          values: ['fire', 'calm'],
          seed,
        }).story,
    );
    expect(stories.join()).toContain(
      'sends no Alarm to node 1, although a loyal node with the input fire would.',
    );
    expect(stories.join()).not.toContain('although a loyal node would');
  });

  test('does not take a state that stores a signature for a signed one', () => {
    const seal = sign(0, 'yes');
    const { story } = tell(
      { seal },
      1,
      (note) => note.seal === seal,
      { id: 0, bit: 0, seal: null },
      () => ({ seal }),
    );
    expect(story).toContain('on receipt. Node 1 updates seal, and decides 1.');
  });

  test('copes with a message that is nested 40 deep', () => {
    let block: object = { seal: sign(0, 'genesis') };
    for (let height = 1; height <= 40; height++) block = { height, parent: block };
    expect(tell({ block }, 1, (note) => JSON.stringify(note).includes('genesis')).story).toContain(
      '(traitor) sends Note',
    );
  });

  test('has a diagram that keeps a field called signed, and puts the signers last', () => {
    const note = { chain: [sign(0, 'yes')], signed: true };
    const { run } = tell(
      note,
      1,
      ({ chain, signed }) => signed === true && String(chain) === String(note.chain),
    );
    expect(JSON.stringify(spaceTime(run).layout.annotations)).toContain('Note(signed, chain)');
  });
});

describe.each(['symbolic', 'ed25519'] as SignatureKind[])('with %s signatures', (kind) => {
  const { sign, isSignedBy } = signingWith(kind);

  // Node 0 may cancel a meeting until 5 ms. Whoever hears of it in time passes it on.
  const guest = machine<{ isCancelled: boolean }, { type: 'Cancel'; seal: string }, string | null>({
    state: () => ({ isCancelled: false }),
    start(_, node) {
      node.setTimer('deadline', 5);
      if (node.input === 'cancel') node.toEveryone({ type: 'Cancel', seal: sign(0, 'cancel') });
    },
    on: {
      Cancel(me, { seal }, _from, node) {
        if (me.isCancelled || !isSignedBy(0, 'cancel', seal)) return;
        me.isCancelled = true;
        node.broadcast({ type: 'Cancel', seal });
      },
    },
    timer: { deadline: (me, node) => node.decide(me.isCancelled ? 'stay' : 'go') },
  });

  test('the story and explain() give the time of a last-minute lie, and the relay that misses the deadline', () => {
    const meeting = system({ nodes: 3, role: guest, inputs: ['cancel', null, null] });
    const { story, run } = findAttack(meeting, {
      properties: [consistency],
      faults: { byzantine: 1 },
      timing: 'synchronous',
      values: ['cancel', 'meet'],
    });
    expect(story).toMatch(/At 4\.\d+ ms, node 0 \(traitor\) sends Cancel\(signed by node 0\) to node [12]\./);
    expect(story).toMatch(/A loyal node with the input cancel would have sent this to node . at 0 ms\./);
    expect(story).toMatch(
      /At 5 ms, the timer 'deadline' .* The Cancel from node . to node ., sent at 4\.\d+ ms, has not arrived/,
    );
    expect(String(explain(run))).toMatch(/At 4\.\d+ ms: Node 0, a traitor, sends Cancel\(signed by node 0\)/);
    expect(explain(run).lines.at(-1)).toMatch(/^At 5 ms: Node . handles timeout deadline/);
  });

  type Vote = [signer: number, signature: string];
  const SHAPES: [string, (votes: Vote[]) => unknown, string][] = [
    ['signatures', (votes) => votes.map(([, one]) => one), 'signed by nodes 2 and 1'],
    ['pairs', (votes) => votes, 'signed by nodes 2 and 1'],
    ['a record', (votes) => Object.fromEntries(votes), 'signed by nodes 1 and 2'],
    [
      'entries',
      (votes) => votes.map(([by, seal]) => ({ by, seal, bit: 1 })),
      '(bit 1, signed by nodes 2 and 1)',
    ],
    ['a repeated entry', ([first]) => [first, first], 'signed by nodes 2 and 2'],
    [
      'entries that name the wrong signer',
      (votes) => votes.map(([, seal]) => ({ by: 1, seal })),
      '[(by 1, signed by node 2), signed by node 1]',
    ],
    ['one string', (votes) => votes.map(([, one]) => one).join(';'), '<signed by node 2>;<signed by node 1>'],
  ];

  test.each(SHAPES)('a certificate of %s is told as its content and signers', (_, pack, expected) => {
    const role = machine<{ votes: Vote[] }, { type: 'Vote'; seal: string } | { type: 'Show'; proof: never }>({
      state: () => ({ votes: [] }),
      start(_me, node) {
        if (node.id > 0) node.send(0, { type: 'Vote', seal: sign(node.id, 'yes') });
      },
      on: {
        Vote(me, { seal }, from, node) {
          me.votes.push([from, seal]);
          if (me.votes.length < 2) return;
          node.send(1, { type: 'Show', proof: pack(me.votes.toSorted(([a], [b]) => b - a)) as never });
        },
        Show: (_me, _proof, _from, node) => node.decide(1),
      },
    });
    const undecided = always('undecided', ({ nodes }) => nodes[1]?.decided === undefined);
    const { story } = findAttack(system({ nodes: 3, role }), {
      properties: [undecided],
      timing: 'synchronous',
      faults: { byzantine: 0 },
    });
    expect(story).toContain(`sends Show(proof ${expected}) to node 1.`);
  });
});
