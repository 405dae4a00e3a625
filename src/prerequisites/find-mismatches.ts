/** Compares what a statement would find in the kernel with what it finds in Run All. */
import { type Binding, type Execution, isLookedUp, type NotebookState, type Step } from './notebook-state.js';

export interface Mismatch {
  readonly name: string;
  /** 'outdated' is the same line with other inputs. 'skipped' and 'changed' are a change too few and a change too many. */
  readonly cause: 'missing' | 'edited' | 'redeclared' | 'outdated' | 'skipped' | 'changed';
  /** The variable that the kernel has. */
  readonly held: Binding | undefined;
  /** The steps that would mend it. */
  readonly steps: readonly Step[];
  /** The values that keep the old variable, innermost first. They would have to be made again too. */
  readonly keepers: readonly Keeper[];
}

export interface Keeper {
  readonly held: Binding;
  readonly step: Step;
}

/** A statement that is about to run, and the variables before it. */
export interface Moment {
  readonly execution: Execution;
  readonly state: NotebookState;
}

/** Whether a line can give another value each time, as a call, a class or the import of the user's file can. */
const mayVary = ({ calls, kind, signature }: Step): boolean =>
  calls !== 'nothing' ||
  signature.startsWith('class ') ||
  (kind === 'import' && signature.includes(' from ".'));

/** @param isWithdrawn whether the user has removed a step from its cell since that last ran */
export function findMismatches(
  expected: Moment,
  actual: Moment,
  isWithdrawn: (step: Step) => boolean,
): Mismatch[] {
  const [page, kernel] = [expected.state, actual.state];
  const found: Mismatch[] = [];
  const visited = new Map<Binding, { held: Binding | undefined; isKeptByUser: boolean }[]>();
  // A cell that the user runs sees the user's further changes, as in any notebook. A supplied line must say so.
  const suppliedInputs = new Set(actual.execution.isOwn ? [] : kernel.listInputs(actual.execution));

  /** @param isKeptByUser whether one of the `keepers` is the user's */
  function visit(
    wanted: Binding | undefined,
    held: Binding | undefined,
    keepers: readonly Keeper[] = [],
    isKeptByUser = false,
  ): void {
    // A declaration further down in the running lines gets its own turn.
    if (!wanted || (held && held.declaration.version === undefined)) return;
    const visits = visited.get(wanted) ?? [];
    if (visits.some((one) => one.held === held && one.isKeptByUser === isKeptByUser)) return;
    visited.set(wanted, [...visits, { held, isKeptByUser }]);

    const { name, declaration } = wanted;
    const { step } = declaration;
    if (!held) {
      found.push({ name, cause: 'missing', held, steps: [step], keepers });
      // Finding a whole chain at once saves the planner a pass for each link.
      for (const used of declaration.kept.values())
        if (used && !kernel.names.has(used.name)) visit(used, undefined);
      return;
    }
    const difference = compareHistories(wanted, held);
    if (difference) {
      // Whatever keeps a variable sees the changes to it.
      const isShared = !difference.steps.includes(step) && held === kernel.names.get(name);
      found.push({ name, held, ...difference, keepers: isShared ? [] : keepers });
    } else if (!isKeptByUser && mayVary(step) && hasUserRemade(held)) {
      found.push({ name, cause: 'outdated', held, steps: [], keepers });
    }
    if (held.declaration.step.signature !== step.signature) return;

    const inner = [{ held, step }, ...keepers];
    const isUsers = isKeptByUser || kernel.isOwn(held);
    // Of two runs of one change, the first counts.
    const changes = new Map(
      kernel
        .listChanges(held)
        .toReversed()
        .map((one) => [one.version, one]),
    );
    for (const maker of page.listMakers(wanted)) {
      const made = maker === declaration ? held.declaration : changes.get(maker.version);
      if (!made) continue;
      for (const use of maker.step.uses) {
        const isKept = !isLookedUp(maker, use) || !isLookedUp(made, use);
        visit(page.resolve(maker, use), kernel.resolve(made, use), isKept ? inner : [], isKept && isUsers);
      }
      // An older type changes no result, so it is not worth a warning.
      if (isUsers) continue;
      for (const type of maker.step.types) visit(maker.kept.get(type), made.kept.get(type), inner);
    }
  }

  /** Whether the user has run a variable's line again, and has not changed the new value since. */
  function hasUserRemade(held: Binding): boolean {
    const current = kernel.names.get(held.name);
    if (!current?.declaration.isOwn || current === held) return false;
    const isSameLine = current.declaration.step.cellId === held.declaration.step.cellId;
    return isSameLine && kernel.describe([current]) === kernel.describe([held]);
  }

  function compareHistories(wanted: Binding, held: Binding): Pick<Mismatch, 'cause' | 'steps'> | undefined {
    const { step, version } = wanted.declaration;
    const due = page.listChanges(wanted);
    const made = kernel.listChanges(held);
    const remake = (cause: Mismatch['cause']) => ({ cause, steps: [step] });
    const isElsewhere = held.declaration.step.cellId !== step.cellId;
    if (held.declaration.version !== version) {
      if (isElsewhere) return remake('redeclared');
      return remake(held.declaration.step.signature === step.signature ? 'outdated' : 'edited');
    }
    const isOnTrack = made.every((one, index) => one.version === due[index]?.version);
    if (!isOnTrack) {
      if (isElsewhere) return remake('redeclared');
      if (!kernel.isOwn(held)) return remake('changed');
      if (made.some((one) => isWithdrawn(one.step))) return remake('edited');
      const signatures = new Set(due.map((one) => one.step.signature));
      const isForeign = (one: Execution): boolean => !signatures.has(one.step.signature);
      // The user has not asked for a supplied change, so it must not count twice or too early.
      if (made.some((one) => isForeign(one) && (!one.isOwn || suppliedInputs.has(held))))
        return remake('changed');
    }
    const versions = made.map((one) => one.version);
    let next = 0;
    const skipped = due.filter((one) => {
      const index = versions.indexOf(one.version, next);
      if (index >= 0) next = index + 1;
      return index < 0;
    });
    if (skipped.length === 0) return undefined;
    const steps = (isOnTrack ? skipped : [wanted.declaration, ...due]).map((one) => one.step);
    return { cause: 'skipped', steps };
  }

  for (const [name, wanted] of expected.execution.kept) visit(wanted, actual.execution.kept.get(name));
  return found;
}
