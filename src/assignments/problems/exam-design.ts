/** What the sheets of one exam have in common, so that they are equally hard. */
import type { FaultIdea, ProblemFamily, ProtocolVariant } from './family.js';
import { generateProblem } from './generate.js';

/** A course stores it with each sheet, so that a student who is added later gets a sheet like the others. */
export interface ExamDesign {
  /** The fault, with the one edit that plants it. */
  readonly idea: Omit<FaultIdea, 'suits'>;
  readonly quorums: string | undefined;
  readonly nodes: number;
  /** The length of the key's break. */
  readonly moves: number;
  /** The length of the source. */
  readonly lines: number;
}

/** The share by which the length of a sheet's source may differ from the design's. */
const LENGTH_TOLERANCE = 0.07;

const countLines = ({ source }: ProtocolVariant): number => source.split('\n').length;

/** Takes the design from a generated problem, so at least one variant fits it. */
export async function designExam(given: ProblemFamily, seed: string): Promise<ExamDesign> {
  const family = { ...given, ...given.exam, vocabularies: [] };
  const drawn: ProtocolVariant[] = [];
  const recordVariant: ProblemFamily['variant'] = (pick) => {
    drawn.unshift(family.variant(pick));
    return drawn[0] as ProtocolVariant;
  };
  const { problem, key } = await generateProblem({ ...family, variant: recordVariant }, seed);
  const [variant] = drawn as [ProtocolVariant];
  const [idea] = family.ideas.flatMap(({ suits: _, edits, ...rest }) =>
    edits
      .filter(([correct, faulty]) => key.repair.split(correct).join(faulty) === problem.source)
      .map((edit) => ({ ...rest, edits: [edit] })),
  );
  return {
    idea: idea as ExamDesign['idea'],
    quorums: variant.quorums,
    nodes: variant.nodes.length,
    moves: key.moves,
    lines: countLines(variant),
  };
}

/** Restricts a family to the problems that fit a design. Their words and harmless features still vary. */
export function narrowFamily(given: ProblemFamily, design: ExamDesign): ProblemFamily {
  const family = { ...given, ...given.exam };
  const original = family.ideas.find(({ fault }) => fault === design.idea.fault);
  const suits = (variant: ProtocolVariant): boolean =>
    variant.quorums === design.quorums &&
    variant.nodes.length === design.nodes &&
    Math.abs(countLines(variant) / design.lines - 1) <= LENGTH_TOLERANCE &&
    original?.suits?.(variant) !== false;
  return { ...family, ideas: [{ ...design.idea, suits }], moves: [design.moves, design.moves] };
}
