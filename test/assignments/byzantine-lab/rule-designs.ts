/* Right answers to the stages of lab 2 that ask for rules, as cells, by check and design. */

const TOP = 'const findTop = (counts: number[]) => counts.indexOf(Math.max(...counts));';

const LARGE_QUORUM = `support(echoes: number[], n: number, k: number) {
    return Math.max(...echoes) >= n - k ? findTop(echoes) : null;
  }`;

const SMALL_QUORUM = `support(echoes: number[], n: number, k: number) {
    return [0, 1, 2].find((value) => 2 * echoes[value] > n + k) ?? null;
  }`;

export const RULE_NAMES = {
  gradecast: 'myGradecast',
  multivaluedAgreement: 'myAgreement',
  fastPath: 'myFastPath',
};

export type RuleStage = keyof typeof RULE_NAMES;

export const RULE_DESIGNS = {
  gradecast: {
    textbook: `${TOP}
const myGradecast = {
  ${LARGE_QUORUM},
  output(supports: number[], n: number, k: number) {
    const most = Math.max(...supports);
    return { value: findTop(supports), grade: most >= n - k ? 2 : most > k ? 1 : 0 };
  },
};`,
    'small quorums': `const myGradecast = {
  ${SMALL_QUORUM},
  output(supports: number[], n: number, k: number) {
    for (const grade of [2, 1]) {
      const value = supports.findIndex((count) => count > grade * k);
      if (value >= 0) return { value, grade };
    }
    return { value: null, grade: 0 };
  },
};`,
  },
  multivaluedAgreement: {
    textbook: `${TOP}
const myAgreement = {
  ${LARGE_QUORUM},
  vote: (supports: number[], n: number, k: number) => (Math.max(...supports) >= n - k ? 1 : 0),
  choose: findTop,
};`,
    'small quorums': `const myAgreement = {
  ${SMALL_QUORUM},
  vote: (supports: number[], n: number, k: number) => Number(supports.some((count) => count > 2 * k)),
  choose: (supports: number[], n: number, k: number) => supports.findIndex((count) => count > k),
};`,
  },
  fastPath: {
    textbook: `${TOP}
function myFastPath(votes: number[], n: number, k: number) {
  const value = findTop(votes);
  votes.sort((a, b) => b - a);
  return { value, isDecided: votes[0] - votes[1] > 4 * k };
}`,
    'wins ties': `function myFastPath(votes: number[], n: number, k: number) {
  const value = votes.lastIndexOf(Math.max(...votes));
  const isBeaten = (count: number, other: number) =>
    other === value || votes[value] - count >= 4 * k + (other > value ? 1 : 0);
  return { value, isDecided: votes.every(isBeaten) };
}`,
  },
};

/** A cell that answers and checks each stage. */
export const RULE_CELLS: Record<string, string> = Object.fromEntries(
  Object.entries(RULE_NAMES).map(([stage, name]) => [
    stage,
    `${RULE_DESIGNS[stage as RuleStage].textbook}\ncheck.${stage}(${name});`,
  ]),
);
