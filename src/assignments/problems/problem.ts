/** A generated problem as plain data, and the system that it describes. Courses and notebooks store this format. */
import type { Run } from '../../engines/simulate/run.js';
import type { ExploreFaults } from '../../engines/state-space/fault-rules.js';
import * as model from '../../model/index.js';
import type { AnyRole } from '../../model/role.js';
import type { System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { scriptedRun } from '../../play/scripted-run.js';
import type { ProtocolFeature, ProtocolVariant } from './family.js';

/** What a student gets: a variant with one fault. */
export interface Problem extends Omit<ProtocolVariant, 'features' | 'quorums'> {
  readonly title: string;
  /** The source as CommonJS, so that a check needs no compiler. */
  readonly program: string;
  /** The texts of the features, including those that are waived, so that the statement does not point at the fault. */
  readonly features: readonly string[];
  readonly tests: readonly FeatureTest[];
}

/** A feature, with what a repair must do in its run. */
export interface FeatureTest extends ProtocolFeature {
  /** The different values that each node decides. */
  readonly decisions: readonly (readonly Value[])[];
  /** The messages that may be sent, as `sender receiver type`. */
  readonly sends: readonly string[];
  /** With `extraNodes`, the problem's values in the last message that arrives. */
  readonly carried?: readonly Value[];
}

/** What only the teacher gets. */
export interface ProblemKey {
  readonly fault: string;
  readonly effect: string;
  /** The source without the fault. */
  readonly repair: string;
  /** A break. It is a shortest one if starts, and the sending of a traitor's messages, count as steps. */
  readonly script: readonly string[];
  /** Its deliveries, timeouts, crashes and restarts. */
  readonly moves: number;
}

export interface SolvedProblem {
  readonly problem: Problem;
  readonly key: ProblemKey;
}

/** The roles of a protocol, by the names that its source gives them. */
export type Roles = Readonly<Record<string, AnyRole>>;

type Setting = Pick<ProtocolVariant, 'nodes' | 'faults'>;

export const listNames = ({ nodes }: Setting): string[] => nodes.map(({ name }) => name);

export const addExtraNodes = <Given extends Setting>(
  setting: Given,
  { extraNodes = [] }: ProtocolFeature,
): Given => ({
  ...setting,
  nodes: [...setting.nodes, ...extraNodes],
});

export const listRoleNames = ({ nodes }: Setting): string[] => [...new Set(nodes.map(({ role }) => role))];

/** Returns the faults that a player or a script may use. */
export const getFaults = ({ faults }: Setting): ExploreFaults => ({ ...faults, lose: 'any' });

/** Runs a problem's program. It comes from a family, and is trusted like any check: never pass a student's code. */
export function loadRoles(problem: Setting & Pick<Problem, 'program'>): Roles {
  const body = `${problem.program}\nreturn { ${listRoleNames(problem).join(', ')} };`;
  return new Function('require', 'exports', body)(() => model, {});
}

/** @param silent the names of nodes that do nothing */
export function createSystem({ nodes }: Setting, roles: Roles, silent: readonly string[] = []): System {
  const idle = model.machine({ state: () => ({}) });
  const byNode = nodes.map(({ name, role }) => (silent.includes(name) ? idle : roles[role]));
  return model.system({
    nodes: nodes.length,
    role: (id) => byNode[id] as AnyRole,
    inputs: nodes.map(({ input = null }) => input),
  });
}

/** @throws ArgumentError if a line cannot happen in the problem's model */
export const runScript = (setting: Setting, roles: Roles, script: readonly string[]): Run =>
  scriptedRun(createSystem(setting, roles), script, {
    names: listNames(setting),
    faults: getFaults(setting),
  });
