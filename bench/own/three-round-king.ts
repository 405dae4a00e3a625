/* A student's larger protocol: three values, nine rounds for two traitors, and states that seldom repeat. */
import { type Context, machine, type System, system } from 'quorumlab';

const COLOURS = ['red', 'green', 'blue'];

type Message = { type: 'Vote' | 'Propose' | 'King'; phase: number; colour: string };
type BySender = { [sender: string]: string };
type Subject = { colour: string; phase: number; votes: BySender; proposals: BySender; order: string | null };

function beginPhase(me: Subject, node: Context<Message, string>): void {
  me.votes = {};
  me.proposals = {};
  me.order = null;
  node.toEveryone({ type: 'Vote', phase: me.phase, colour: me.colour });
  node.setTimer('propose', 2);
}

const isValid = (me: Subject, { phase, colour }: Message): boolean =>
  phase === me.phase && COLOURS.includes(colour);

const findSupported = (heard: BySender, quorum: number): string | undefined =>
  COLOURS.find((colour) => Object.values(heard).filter((one) => one === colour).length >= quorum);

/** The king algorithm with three rounds in each phase, which needs more than three times as many nodes as traitors. */
export function buildThreeRoundKing({ nodes }: { readonly nodes: number }): System {
  const traitors = Math.floor((nodes - 1) / 3);
  const role = machine<Subject, Message, string>({
    state: ({ input }) => ({ colour: input, phase: 0, votes: {}, proposals: {}, order: null }),
    start: beginPhase,
    on: {
      Vote(me, message, from) {
        if (isValid(me, message)) me.votes[from] = message.colour;
      },
      Propose(me, message, from) {
        if (isValid(me, message)) me.proposals[from] = message.colour;
      },
      King(me, message, from) {
        if (isValid(me, message) && from === me.phase) me.order = message.colour;
      },
    },
    timer: {
      propose(me, node) {
        const colour = findSupported(me.votes, nodes - traitors);
        if (colour !== undefined) node.toEveryone({ type: 'Propose', phase: me.phase, colour });
        node.setTimer('adopt', 2);
      },
      adopt(me, node) {
        me.colour = findSupported(me.proposals, traitors + 1) ?? me.colour;
        if (node.id === me.phase) node.toEveryone({ type: 'King', phase: me.phase, colour: me.colour });
        node.setTimer('follow', 2);
      },
      follow(me, node) {
        if (findSupported(me.proposals, nodes - traitors) === undefined) me.colour = me.order ?? me.colour;
        if (++me.phase > traitors) node.decide(me.colour);
        else beginPhase(me, node);
      },
    },
  });
  return system({ nodes, role, inputs: Array.from({ length: nodes }, (_, id) => COLOURS[id % 3] as string) });
}
