/**
 * Finds the variables that a statement evidently changes. The grader assumes every possible change, but here a needless
 * one would run a line that nobody needs. So imported code is trusted neither to change the notebook's objects nor to
 * return them, and the engines give handlers copies.
 */
import type { Change, Use } from './cell-statements.js';
import type { Binding, Execution, NotebookState } from './notebook-state.js';

/** The variables that an execution assigns to, and those whose objects it modifies. */
export interface Changes {
  readonly assigned: readonly Binding[];
  readonly modified: readonly Binding[];
}

const isImport = ({ declaration }: Binding): boolean => declaration.step.kind === 'import';
const isValue = ({ declaration }: Binding): boolean => declaration.step.kind === 'code';
const isOutsideHandlers = ({ time }: Use | Change): boolean => time !== 'handler';

export function findChanges(root: Execution, state: NotebookState): Changes {
  const { kind, calls, uses } = root.step;
  if (kind !== 'code') return { assigned: [], modified: [] };
  /** Whether only the notebook's own code is behind an execution. */
  const isPlain = (execution: Execution): boolean => !state.reach(execution).some(isImport);
  const callsNotebook = uses.some((use) => {
    const binding = state.resolve(root, use);
    return use.isCalled && use.time === 'now' && binding && !isImport(binding);
  });

  /** Lists the executions whose functions may run. A function that is passed to the library gets the library's objects. */
  const listRunning = (includesPassed: boolean): Execution[] => {
    if (calls === 'nothing') return [];
    const reached = state.reach(root, (use, user) => {
      const binding = state.resolve(user, use);
      if (!binding || isImport(binding) || !isOutsideHandlers(use) || use.isPartOfRole) return false;
      // A call that helped to make an older value does not happen again.
      const isPast = user !== root && use.time === 'now' && use.isCalled;
      if (isPast && !binding.declaration.step.isFactory) return false;
      if (!isValue(binding)) return includesPassed || use.isCalled || isPlain(user);
      if (!use.isCalled) return callsNotebook && isPlain(user);
      const isInstance = binding.declaration.step.calls !== 'functions';
      return isInstance || isPlain(binding.declaration);
    });
    const callbacks = includesPassed || isPlain(root) ? [root] : [];
    return [...callbacks, ...reached.flatMap((one) => state.listMakers(one))];
  };
  const listChanges = (running: readonly Execution[]): (Change & { readonly user: Execution })[] => [
    ...root.step.changes.flatMap((one) => (one.time === 'now' ? { ...one, user: root } : [])),
    ...running.flatMap((user) =>
      user.step.changes.flatMap((one) =>
        one.time === 'function' || one.of === 'closure' ? { ...one, user } : [],
      ),
    ),
  ];

  /** Lists a variable, and those that may share the modified object with it. */
  const listAliases = (binding: Binding, isPart: boolean): Binding[] => {
    const makers = state.listMakers(binding);
    const isReassigned = makers.some(({ step }) =>
      step.changes.some(({ name, of }) => name === binding.name && of === 'variable'),
    );
    if (!isPart && binding.declaration.step.isFresh && !isReassigned) return [binding];
    const mayShare = (use: Use, user: Execution): boolean =>
      use.isStored ||
      !user.step.uses.some(({ name }) => user.kept.get(name)?.declaration.step.kind === 'import');
    return [binding, ...makers.flatMap((maker) => state.reach(maker, mayShare)).filter(isValue)];
  };

  const assigned: Binding[] = [];
  const modified: Binding[] = [];
  for (const { name, of, time, user } of listChanges(listRunning(true))) {
    const binding = name !== null && state.resolve(user, { name, time });
    if (!binding || isImport(binding)) continue;
    if (of === 'variable') assigned.push(binding);
    else modified.push(...listAliases(binding, of === 'part'));
  }

  const running = listRunning(false);
  // The functions that a call only creates are mostly handlers. They run here only through a value that holds them.
  const runsInner =
    isPlain(root) || running.some(({ step }) => step.kind === 'code' && step.calls !== 'nothing');
  const indirect = listChanges(running).filter(
    (one) => one.name === null && isOutsideHandlers(one) && (runsInner || !one.isInner),
  );
  const changesObject = indirect.some(({ of }) => of !== 'closure');
  for (const user of indirect.length > 0
    ? [root, ...running.filter(({ step }) => step.kind === 'definition')]
    : []) {
    for (const use of user.step.uses.filter(isOutsideHandlers)) {
      const binding = state.resolve(user, use);
      if (!binding || !isValue(binding)) continue;
      const holdsClosure =
        use.isCalled && running.includes(binding.declaration) && hasClosureState(binding, state);
      if (changesObject) modified.push(...listAliases(binding, true));
      else if (holdsClosure) modified.push(...listAliases(binding, false));
    }
  }
  const isOlder = ({ declaration }: Binding): boolean => declaration !== root;
  return { assigned: assigned.filter(isOlder), modified: modified.filter(isOlder) };
}

/** Whether a value may be a closure with a state of its own, such as a counter. */
function hasClosureState({ declaration }: Binding, state: NotebookState): boolean {
  const makers = [declaration, ...state.reach(declaration).map((one) => one.declaration)];
  return makers.some(({ step }) =>
    step.changes.some(({ of, time }) => of === 'closure' && time === 'function'),
  );
}
