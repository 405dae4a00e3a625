import type { Subject } from '../subject.ts';

/** Adds up every way in which each copy is lost, loses its reply, or is answered. */
function enumerateLosses(nodes: number, copies: number, loss: number): number {
  const visit = (copy: number, heard: readonly number[]): number => {
    if (copy === (nodes - 1) * copies) return Number(new Set(heard).size + 1 > nodes / 2);
    const unanswered = visit(copy + 1, heard);
    const answered = visit(copy + 1, [...heard, copy % (nodes - 1)]);
    return loss * unanswered + (1 - loss) * (loss * unanswered + (1 - loss) * answered);
  };
  return visit(0, []);
}

const POINTS = [
  [2, 4, 0.6],
  [3, 1, 0.1],
  [4, 3, 0.7],
  [6, 2, 0.3],
  [7, 1, 0.4],
] as const;

export const subjects: Subject[] = [
  {
    id: 'phaseSuccess',
    designs: {
      'one node at a time': `const answer = (nodes, copies, loss) => {
        const missed = (loss + (1 - loss) * loss) ** copies;
        let chances = [0, 1];
        for (let other = 1; other < nodes; other++)
          chances = [...chances, 0].map((same, heard, all) => same * missed + (all[heard - 1] ?? 0) * (1 - missed));
        return chances.filter((_, heard) => 2 * heard > nodes).reduce((sum, one) => sum + one, 0);
      };`,
    },
    oracle: (answer: typeof enumerateLosses) =>
      POINTS.every(
        ([nodes, copies, loss]) =>
          Math.abs(answer(nodes, copies, loss) - enumerateLosses(nodes, copies, loss)) < 1e-9,
      ),
    sample: 10,
  },
];
