/** A family of generated problems. Copy it to a course's `assignments` folder: see docs/problems.md. */
import { problemFamily } from 'quorumlab';

const writeSource = (voters: number) => `import { machine } from 'quorumlab';

type Message = { type: 'Ask' } | { type: 'Grant' };
const VOTERS = ${voters};

const voter = machine<{ hasVoted: boolean }, Message>({
  state: () => ({ hasVoted: false }),
  stable: ['hasVoted'],
  on: {
    Ask(me, message, from, node) {
      if (me.hasVoted) return;
      me.hasVoted = true;
      node.send(from, { type: 'Grant' });
    },
  },
});

const candidate = machine<{ votes: number[] }, Message, string>({
  state: () => ({ votes: [] }),
  start(me, node) {
    node.broadcast({ type: 'Ask' });
  },
  on: {
    Grant(me, message, from, node) {
      if (me.votes.includes(from)) return;
      me.votes = [...me.votes, from].sort();
      if (me.votes.length > VOTERS / 2) node.decide(node.input);
    },
  },
});`;

export const election = problemFamily({
  name: 'election',
  title: 'leader election',
  variant(pick) {
    const voters = [...pick(['ABC', 'ABCD', 'ABCDE'])];
    const fragile = pick(voters);
    const majority = voters.slice(0, Math.floor(voters.length / 2) + 1).join(', ');
    return {
      source: writeSource(voters.length),
      model: `P and Q are candidates, and each has its name as its input. Voter ${fragile} may crash and restart, once.`,
      nodes: [
        ...voters.map((name) => ({ name, role: 'voter' })),
        ...['P', 'Q'].map((name) => ({ name, role: 'candidate', input: name })),
      ],
      faults: { crash: { nodes: [voters.indexOf(fragile)], atMost: 1 }, recover: 1 },
      values: ['P', 'Q'],
      features: ['P', 'Q'].map((name) => ({
        text: 'A bare majority elects a candidate.',
        script: [`${name} -> ${majority}: Ask`, `${majority} -> ${name}: Grant`],
      })),
    };
  },
  ideas: [
    { fault: 'Half of the votes suffice.', effect: 'A tie elects both.', edits: [['> VOTERS', '>= VOTERS']] },
    {
      fault: 'A restart erases the vote.',
      effect: 'One voter completes two majorities.',
      edits: [["  stable: ['hasVoted'],\n", '']],
    },
  ],
  moves: [8, 14],
  vocabularies: [
    ['Ask', 'Grant'],
    ['Request', 'Vote'],
  ],
});
