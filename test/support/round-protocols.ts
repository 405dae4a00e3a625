/* Synchronous protocols from textbooks, written with `inRounds` as a student would. */
import { inRounds, type ProtocolSize, system } from 'quorumlab';

const count = <Item>(heard: readonly Item[], value: Item) => heard.filter((one) => one === value).length;

export const vote = ({ nodes }: { nodes: number }) =>
  system({
    nodes,
    role: inRounds({
      rounds: 1,
      values: [0, 1],
      state: ({ input }) => ({ bit: input }),
      send: (me) => me.bit,
      receive(_me, heard, _round, node) {
        node.decide(heard.filter((bit) => bit === 1).length > node.nodes / 2 ? 1 : 0);
      },
    }),
  });

/** Berman and Garay's phase king, which needs n > 4k and k + 1 phases. */
export const twoRoundKing = ({ nodes, traitors }: ProtocolSize, phases = traitors + 1) =>
  system({
    nodes,
    role: inRounds({
      rounds: 2 * phases,
      values: [0, 1],
      state: ({ input }) => ({ bit: input, isSure: false }),
      send: (me, round, node) => (round % 2 === 1 || node.id === round / 2 - 1 ? me.bit : null),
      receive(me, heard, round, node) {
        if (round % 2 === 1) {
          me.bit = count(heard, 1) > nodes / 2 ? 1 : 0;
          me.isSure = count(heard, me.bit) > nodes / 2 + traitors;
        } else if (!me.isSure) me.bit = heard[round / 2 - 1] ?? 0;
        if (round === 2 * phases) node.decide(me.bit);
      },
    }),
  });

/** Berman, Garay and Perry's phase king, which needs n > 3k and k + 1 phases. */
export const threeRoundKing = ({ nodes, traitors }: ProtocolSize, phases = traitors + 1) =>
  system({
    nodes,
    role: inRounds({
      rounds: 3 * phases,
      values: [0, 1],
      state: ({ input }) => ({ bit: input, proposal: null, isSure: false }),
      send(me, round, node) {
        if (round % 3 === 1) return me.bit;
        if (round % 3 === 2) return me.proposal;
        return node.id === round / 3 - 1 ? me.bit : null;
      },
      receive(me, heard, round, node) {
        const find = (least: number) => [0, 1].find((bit) => count(heard, bit) >= least) ?? null;
        if (round % 3 === 1) me.proposal = find(nodes - traitors);
        else if (round % 3 === 2) {
          me.bit = find(traitors + 1) ?? me.bit;
          me.isSure = count(heard, me.bit) >= nodes - traitors;
        } else if (!me.isSure) me.bit = heard[round / 3 - 1] ?? 0;
        if (round === 3 * phases) node.decide(me.bit);
      },
    }),
  });

/** OM(1): the commander gives an order, the lieutenants relay it, and each takes the majority. */
export const relay = ({ nodes }: { nodes: number }) =>
  system({
    nodes,
    inputs: Array.from({ length: nodes }, (_, id) => (id === 0 ? 'attack' : null)),
    role: inRounds({
      rounds: 2,
      values: ['attack', 'retreat'],
      state: ({ input }) => ({ order: input }),
      send: (me, round, node) => ((round === 1) === (node.id === 0) ? me.order : null),
      receive(me, heard, round, node) {
        if (round === 1) me.order = heard[0] ?? 'retreat';
        else if (node.id === 0) node.decide(node.input);
        else node.decide(count(heard.slice(1), 'attack') > (nodes - 1) / 2 ? 'attack' : 'retreat');
      },
    }),
  });

/** Feldman and Micali's gradecast from node 0, which needs n > 3k. */
export const gradecast = ({ nodes, traitors }: ProtocolSize) =>
  system({
    nodes,
    inputs: Array.from({ length: nodes }, (_, id) => (id === 0 ? 1 : null)),
    role: inRounds({
      rounds: 3,
      values: [0, 1],
      state: ({ input }) => ({ value: input }),
      send: (me) => me.value,
      receive(me, heard, round, node) {
        const find = (least: number) => [0, 1].find((bit) => count(heard, bit) >= least) ?? null;
        if (round === 1) me.value = heard[0];
        else if (round === 2) me.value = find(nodes - traitors);
        else if (find(2 * traitors + 1) !== null) node.decide({ value: find(2 * traitors + 1), grade: 2 });
        else node.decide({ value: find(traitors + 1), grade: find(traitors + 1) === null ? 0 : 1 });
      },
    }),
  });

/** FloodSet on bits, which tolerates crashes but no lie. */
export const floodBits = ({ nodes, traitors }: ProtocolSize) =>
  system({
    nodes,
    role: inRounds({
      rounds: traitors + 1,
      values: [[0], [1], [0, 1]],
      state: ({ input }) => ({ seen: [input] }),
      send: (me) => me.seen,
      receive(me, heard, round, node) {
        me.seen = [0, 1].filter((bit) => heard.some((set) => set?.includes(bit)));
        if (round === traitors + 1) node.decide(me.seen[0]);
      },
    }),
  });

const listVectors = (length: number): number[][] =>
  length === 0 ? [[]] : listVectors(length - 1).flatMap((rest) => [0, 1].map((bit) => [bit, ...rest]));

/** Exponential information gathering for one traitor, which needs n > 3. */
export const gathering = ({ nodes }: { nodes: number }) =>
  system({
    nodes,
    role: inRounds({
      rounds: 2,
      values: (round) => listVectors(round === 1 ? 1 : nodes),
      state: ({ input }) => ({ bits: [input] }),
      send: (me) => me.bits,
      receive(me, heard, round, node) {
        const majority = (bits: number[]) => (count(bits, 1) > bits.length / 2 ? 1 : 0);
        const resolve = (origin: number) =>
          majority(heard.filter((_, from) => from !== origin).map((bits) => bits?.[origin] ?? 0));
        if (round === 1) me.bits = heard.map((bits) => bits?.[0] ?? 0);
        else node.decide(majority(heard.map((_, origin) => resolve(origin))));
      },
    }),
  });

/** FloodSet on bits. It needs k + 1 rounds against k crashes. */
export const floodMinRole = (rounds: number) =>
  inRounds({
    rounds,
    values: [0, 1],
    state: ({ input }) => ({ least: input }),
    send: (me) => me.least,
    receive(me, heard, round, node) {
      if (heard.includes(0)) me.least = 0;
      if (round === rounds) node.decide(me.least);
    },
  });

export const floodMin =
  (rounds: number) =>
  ({ nodes }: { nodes: number }) =>
    system({ nodes, role: floodMinRole(rounds) });

/** Two phases of Paxos, with four rounds each: report, propose, accept and announce. */
export const paxosInRounds =
  (quorum: number) =>
  ({ nodes }: { nodes: number }) => {
    const reports = [0, 1].flatMap((value) => [0, 1].map((phase) => [value, phase]));
    const role = inRounds({
      rounds: 8,
      values: (round): (number | number[])[] => (round % 4 === 1 ? reports : [0, 1]),
      state: ({ input }) => ({ value: input, acceptedIn: 0, proposal: null as number | null }),
      send(me, round) {
        if (round % 4 === 1) return [me.value, me.acceptedIn];
        if (round % 4 === 3) return me.acceptedIn === Math.ceil(round / 4) ? me.value : null;
        return me.proposal;
      },
      receive(me, heard, round, node) {
        const phase = Math.ceil(round / 4);
        const replies = heard.filter((reply) => reply !== null) as [number, number][];
        const fromLeader = heard[phase - 1] as number | null;
        if (round % 4 === 1) {
          const [latest] = replies.toSorted((a, b) => b[1] - a[1]);
          me.proposal = node.id === phase - 1 && replies.length >= quorum ? (latest?.[0] ?? null) : null;
        }
        if (round % 4 === 2 && fromLeader !== null) [me.value, me.acceptedIn] = [fromLeader, phase];
        if (round % 4 === 3 && replies.length < quorum) me.proposal = null;
        if (round % 4 === 0 && fromLeader !== null) node.decide(fromLeader);
      },
    });
    return system({ nodes, role });
  };
