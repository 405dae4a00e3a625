/** A family describes many variants of one correct protocol, and the faults that can be planted in them. */
import type { ExploreFaults } from '../../engines/state-space/fault-rules.js';
import { deepEqual, type Value } from '../../model/values/value.js';
import {
  checkArray,
  checkFunction,
  checkInteger,
  checkOptionNames,
  checkString,
  invalidArgument,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { Picker } from '../shared/per-student-questions.js';

/** A mistake that a designer could make. */
export interface FaultIdea {
  /** The rule that is broken, as a sentence. The rubric quotes it. */
  readonly fault: string;
  /** Why that violates agreement. The rubric quotes it. */
  readonly effect: string;
  /** Alternative ways to plant it. An edit fits a variant whose source has the correct text exactly once. */
  readonly edits: readonly (readonly [correct: string, faulty: string])[];
  /** Rules out variants in which the fault cannot show, which saves searching them. Default: all are tried. */
  readonly suits?: (variant: ProtocolVariant) => boolean;
  /** The texts of features that are not tested under this fault, because a right repair may change them. Default: none. */
  readonly waives?: readonly string[];
}

/** Something that a repair must keep. Features keep a textbook's protocol and a classmate's from passing. */
export interface ProtocolFeature {
  /** What the student is told. Several features may share a text. */
  readonly text: string;
  /** A script for `scriptedRun`. A repair that does not act like the correct variant in it is left to the marker. */
  readonly script: readonly string[];
  /**
   * Further nodes for this script, to test a rule that the problem's own nodes are too few to need. A repair need not support
   * them. But if it can follow the script, the last message that arrives must carry the same `values`. Default: none.
   */
  readonly extraNodes?: ProtocolVariant['nodes'];
}

/** A correct protocol and its system model. Timing is asynchronous, and any message may be lost. */
export interface ProtocolVariant {
  /** TypeScript as in a notebook's cell, which declares the roles. It can import the names of `quorumlab/model`. */
  readonly source: string;
  /** The inputs and faults, in words. */
  readonly model: string;
  /** The nodes, in the order of their ids. `role` names a constant of the source. */
  readonly nodes: readonly { readonly name: string; readonly role: string; readonly input?: Value }[];
  /** The faults besides loss, as in `explore`. Default: none. */
  readonly faults?: Pick<ExploreFaults, 'crash' | 'recover' | 'byzantine'>;
  /** The values that may be decided. Each must be decided in some run. */
  readonly values: readonly Value[];
  readonly features: readonly ProtocolFeature[];
  /** The `deciders` must decide in every run without faults in which the `silent` nodes do nothing. Default: not checked. */
  readonly progress?: { readonly deciders: readonly string[]; readonly silent?: readonly string[] };
  /** `value` must not be decided in any run in which one of the `voters` does nothing. Default: not checked. */
  readonly unanimity?: { readonly value: Value; readonly voters: readonly string[] };
  /** The kind of quorum, such as 'majorities of 3 acceptors'. All sheets of an exam have the same. Only the teacher sees it. */
  readonly quorums?: string;
  /** A sentence for the homework's table of notation, on how a script names the values of a message. Default: none. */
  readonly notation?: string;
}

/** The options of {@link problemFamily}. */
export interface ProblemFamily {
  /** Its name in `course.json` and on the command line, such as 'paxos'. */
  readonly name: string;
  /** The protocol's name in a sentence, such as 'two-phase commit'. */
  readonly title: string;
  /** Draws a correct variant. It must make every random choice with `pick`. */
  readonly variant: (pick: Picker) => ProtocolVariant;
  /** The faults to plant. A class gets all of them equally often. Generation fails if no variant suits one. */
  readonly ideas: readonly FaultIdea[];
  /** The difficulty: the fewest and most deliveries, timeouts, crashes and restarts that the key's break may have. */
  readonly moves: readonly [fewest: number, most: number];
  /** Lists of words that replace those of the first list, by position, everywhere in a problem. Default: none. */
  readonly vocabularies?: readonly (readonly string[])[];
  /** Replaces these options in an exam, for example to leave out what the course has not taught. Default: none. */
  readonly exam?: Partial<Pick<ProblemFamily, 'variant' | 'ideas' | 'vocabularies'>>;
}

const families = new WeakSet<object>();

/**
 * Defines a family of generated problems. Export it from a file in a course's `assignments` folder to set it as homework
 * or in an exam, or pass it to `practiceProblem`.
 *
 * @throws ArgumentError if an option is missing, unknown or invalid
 * @example
 * const hasty = { fault: 'Half of the votes suffice.', effect: 'Both candidates win.', edits: [['> 2', '>= 2']] } as const;
 * problemFamily({ name: 'vote', title: 'voting', variant: () => todo(), ideas: [hasty], moves: [4, 8] }).name   // 'vote'
 */
export function problemFamily(definition: ProblemFamily): ProblemFamily {
  const allowed = ['name', 'title', 'variant', 'ideas', 'moves', 'vocabularies', 'exam'];
  const {
    name,
    title,
    variant,
    ideas,
    moves,
    vocabularies = [],
    exam,
  } = checkOptionNames('problemFamily()', definition, allowed);
  const where = `of the family '${checkString('`name` of problemFamily()', name)}'`;
  checkString(`\`title\` ${where}`, title);
  checkFunction(`\`variant\` ${where}`, variant, 'from `pick` to a correct protocol');
  for (const [i, idea] of checkFilled(`\`ideas\` ${where}`, ideas).entries())
    validateIdea(`\`ideas[${i}]\` ${where}`, idea);
  const [fewest, most] = checkArray(`\`moves\` ${where}`, moves);
  checkInteger(`\`moves[1]\` ${where}`, most, checkInteger(`\`moves[0]\` ${where}`, fewest, 1));
  const lists = checkArray(`\`vocabularies\` ${where}`, vocabularies).map((list) =>
    checkArray(`Each vocabulary ${where}`, list),
  );
  for (const list of lists) {
    const words = new Set(list.filter((word) => typeof word === 'string' && /^\w+$/.test(word)));
    if (words.size !== list.length || words.size !== lists[0]?.length)
      throw invalidArgument(`Each vocabulary ${where}`, `${lists[0]?.length} different words`, list);
  }
  if (exam !== undefined) {
    checkOptionNames(`\`exam\` ${where}`, exam, ['variant', 'ideas', 'vocabularies']);
    const { exam: replaced, ...common } = definition;
    problemFamily({ ...common, ...replaced });
  }
  const family = Object.freeze({ ...definition });
  families.add(family);
  return family;
}

export const isProblemFamily = (value: unknown): value is ProblemFamily => families.has(value as object);

function checkFilled(what: string, value: unknown): readonly unknown[] {
  const list = checkArray(what, value);
  if (list.length === 0) throw new ArgumentError(`${what} is empty. Add at least one.`);
  return list;
}

function validateIdea(what: string, idea: unknown): void {
  const {
    fault,
    effect,
    edits,
    waives = [],
  } = checkOptionNames(what, idea, ['fault', 'effect', 'edits', 'suits', 'waives']);
  checkString(`\`fault\` of ${what}`, fault);
  checkString(`\`effect\` of ${what}`, effect);
  checkArray(`\`waives\` of ${what}`, waives);
  for (const edit of checkFilled(`\`edits\` of ${what}`, edits)) {
    if (!Array.isArray(edit) || edit.length !== 2 || edit.some((text) => typeof text !== 'string'))
      throw invalidArgument(`Each edit of ${what}`, 'a pair of the correct text and the faulty text', edit);
  }
}

/** Returns the node's name. */
function validateNode(node: unknown): string {
  const { name, role } = checkOptionNames('a node of a variant', node, ['name', 'role', 'input']);
  checkString('`role` of a node', role);
  return checkString('`name` of a node', name);
}

/** Validates what a family's `variant` has returned. */
export function validateVariant(variant: ProtocolVariant): ProtocolVariant {
  const allowed = [
    'source',
    'model',
    'nodes',
    'faults',
    'values',
    'features',
    'progress',
    'unanimity',
    'quorums',
    'notation',
  ];
  const {
    source,
    model,
    nodes,
    faults = {},
    values,
    features,
    progress,
    unanimity,
  } = checkOptionNames('a variant', variant, allowed);
  checkString('`source` of a variant', source);
  checkString('`model` of a variant', model);
  checkOptionNames('`faults` of a variant', faults, ['crash', 'recover', 'byzantine']);
  checkFilled('`values` of a variant', values);
  const names = checkFilled('`nodes` of a variant', nodes).map(validateNode);
  for (const feature of checkFilled('`features` of a variant', features)) {
    const {
      text,
      script,
      extraNodes = [],
    } = checkOptionNames('a feature', feature, ['text', 'script', 'extraNodes']);
    checkArray('`extraNodes` of a feature', extraNodes).forEach(validateNode);
    checkFilled(`\`script\` of the feature '${checkString('`text` of a feature', text)}'`, script);
  }
  const checkNodes = (what: string, list: readonly unknown[]): void => {
    for (const name of list)
      if (!names.includes(name as string))
        throw invalidArgument(`Each node in ${what}`, 'the name of a node', name);
  };
  if (progress !== undefined) {
    const { deciders, silent = [] } = checkOptionNames('`progress` of a variant', progress, [
      'deciders',
      'silent',
    ]);
    checkNodes('`progress`', [
      ...checkFilled('`progress.deciders`', deciders),
      ...checkArray('`progress.silent`', silent),
    ]);
  }
  if (unanimity !== undefined) {
    const { value, voters } = checkOptionNames('`unanimity` of a variant', unanimity, ['value', 'voters']);
    if (!variant.values.some((one) => deepEqual(one, value as Value)))
      throw invalidArgument('`unanimity.value`', 'one of `values`', value);
    checkNodes('`unanimity`', checkFilled('`unanimity.voters`', voters));
  }
  return variant;
}

/** Keeps the lines of a template that its `#if flag`, `#else` and `#end` lines select. They do not nest. */
export function selectLines(template: string, flags: Readonly<Record<string, unknown>>): string {
  const kept: string[] = [];
  let isSelected = true;
  for (const line of template.trim().split('\n')) {
    const [directive, flag = ''] = line.split(' ');
    if (directive === '#if') isSelected = flags[flag] === true;
    else if (directive === '#else') isSelected = !isSelected;
    else if (directive === '#end') isSelected = true;
    else if (isSelected) kept.push(line);
  }
  return kept.join('\n');
}
