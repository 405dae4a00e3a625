import { type Run, run } from '../../engines/simulate/run.js';
import { machine } from '../../model/machine/machine.js';
import { type System, system } from '../../model/system.js';
import { formatList } from '../../util/text/format-text.js';
import { assignment } from '../authoring/assignment.js';
import { callAnswer, type Finding, requireFunction, wrongResult } from '../shared/feedback.js';

type RelayRule = (id: number, nodes: number, losses: number) => readonly number[];
/** For each node, the receivers of its messages. Node 0 is the leader. */
type Graph = readonly (readonly number[])[];

const NAMES = [...'ABCDEFGH'];

/** A rule for relaying the leader's bit that survives k lost messages, and sends at most (k + 1)(n − 1). */
export const sparseRelay = assignment({
  name: 'sparseRelay',
  points: 0,
  checks(answer: RelayRule): Finding {
    requireFunction(answer, 'sparseRelay(id, nodes, losses)');
    for (let nodes = 3; nodes <= NAMES.length; nodes++) {
      for (let losses = 1; losses <= nodes - 2; losses++) {
        const failure = checkGraph(tabulateRule(answer, nodes, losses), losses);
        if (failure !== undefined) return failure;
      }
    }
    return {
      verdict: 'right',
      message: `With 3 to ${NAMES.length} nodes, your rule keeps to the budget, and every node decides whichever k messages are lost.`,
    };
  },
});

function tabulateRule(answer: RelayRule, nodes: number, losses: number): Graph {
  const ids = [...Array(nodes).keys()];
  return ids.map((id) => {
    if (id === 0) return ids.slice(1);
    const receivers = callAnswer('sparseRelay', answer, id, nodes, losses);
    if (Array.isArray(receivers) && [...receivers].every((to) => ids.includes(to))) return [...receivers];
    const call = `sparseRelay(${id}, ${nodes}, ${losses})`;
    throw wrongResult(call, `an array of ids from 0 to ${nodes - 1}`, receivers);
  });
}

function checkGraph(graph: Graph, losses: number): Finding | undefined {
  const size = `With n = ${graph.length} and k = ${losses}`;
  const sent = graph.flat().length;
  const budget = (losses + 1) * (graph.length - 1);
  if (sent > budget) {
    const message = `${size}, the nodes send ${sent} messages, including A's broadcast. The budget is ${budget}.`;
    return { verdict: 'wrong', message };
  }
  const group = findWeakGroup(graph, losses);
  if (group === undefined) return undefined;
  const names = NAMES.slice(0, graph.length);
  const waiting = formatList(names.filter((_, id) => group.includes(id)));
  return {
    verdict: 'wrong',
    message: `${size}, the run below leaves ${waiting} undecided.`,
    run: cutOff(createSystem(graph), group),
    names,
  };
}

/** Finds nodes that the others send at most `losses` messages. Termination can fail exactly if there are such nodes. */
function findWeakGroup(graph: Graph, losses: number): number[] | undefined {
  // An even mask leaves out the leader.
  for (let mask = 2; mask < 2 ** graph.length; mask += 2) {
    const isInside = (id: number): boolean => ((mask >> id) & 1) === 1;
    const entering = graph.flatMap((receivers, from) => (isInside(from) ? [] : receivers.filter(isInside)));
    if (entering.length <= losses) return [...graph.keys()].filter(isInside);
  }
  return undefined;
}

function createSystem(graph: Graph): System {
  const role = machine<{ knows: boolean }, { type: 'Vote' }>({
    state: ({ id }) => ({ knows: id === 0 }),
    start(me, node) {
      if (!me.knows) return;
      node.decide(1);
      node.broadcast({ type: 'Vote' });
    },
    on: {
      Vote(me, vote, _, node) {
        if (me.knows) return;
        me.knows = true;
        node.decide(1);
        for (const to of graph[node.id] ?? []) node.send(to, vote);
      },
    },
  });
  return system({ name: 'relaying', nodes: graph.length, role });
}

/** Loses every message to a group, one at a time, since each loss renumbers the later messages. */
function cutOff(relays: System, group: readonly number[], lose: readonly number[] = []): Run {
  const execution = run(relays, { lose });
  const arrival = execution.messages.find(({ to, lost }) => group.includes(to) && !lost);
  return arrival ? cutOff(relays, group, [...lose, arrival.number]) : execution;
}
