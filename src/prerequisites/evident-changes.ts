/**
 * Finds the variables that a statement evidently changes. The grader assumes every possible change, but here a needless
 * one would run a line that nobody needs. So imported code is trusted neither to change the notebook's objects nor to
 * return them, and the engines give handlers copies.
 */
import type { Change, Time, Use } from './cell-statements.js';
import type { Binding, Execution, NotebookState } from './notebook-state.js';

/** The variables that an execution assigns to, and those whose objects it modifies. */
export interface Changes {
  readonly assigned: readonly Binding[];
  readonly modified: readonly Binding[];
}

const isImport = ({ declaration }: Binding): boolean => declaration.step.kind === 'import';
const isValue = ({ declaration }: Binding): boolean => declaration.step.kind === 'code';

/** Whether only the notebook's own code is behind an execution. */
const isPlain = (execution: Execution, state: NotebookState): boolean =>
  !state.reach(execution).some(isImport);

export function findChanges(root: Execution, state: NotebookState): Changes {
  if (root.step.kind !== 'code') return { assigned: [], modified: [] };
  const assigned: Binding[] = [];
  const modified: Binding[] = [];
  const called = followCalls(root, state, false);
  for (const [change, user] of followCalls(root, state, true).changes) {
    const { name, time, of } = change;
    const binding = name !== null && state.resolve(user, { name, time });
    if (!binding || isImport(binding)) continue;
    if (of === 'variable') assigned.push(binding);
    // A callback may fill the notebook's list. But `add` of a library's object, such as a voting, is not that of a set.
    else if (called.changes.has(change) || binding.declaration.step.isFresh)
      modified.push(...listAliases(binding, of === 'part', state));
  }

  const indirect = [...called.changes.keys()].filter(({ name }) => name === null);
  const changesObject = indirect.some(({ of }) => of !== 'closure');
  for (const { binding, isCalled } of indirect.length > 0 ? called.values : []) {
    if (changesObject || (isCalled && hasClosureState(binding, state)))
      modified.push(...listAliases(binding, changesObject, state));
  }
  const isOlder = ({ declaration }: Binding): boolean => declaration !== root;
  return { assigned: assigned.filter(isOlder), modified: modified.filter(isOlder) };
}

interface RunningCode {
  /** Its changes, each with the execution in whose scope it happens. */
  readonly changes: ReadonlyMap<Change, Execution>;
  /** The values that it handles. */
  readonly values: readonly { readonly binding: Binding; readonly isCalled: boolean }[];
}

/**
 * Finds the notebook's code that runs with a statement.
 * @param includesCallbacks whether to add the functions that it passes to the library, which get the library's objects
 */
function followCalls(root: Execution, state: NotebookState, includesCallbacks: boolean): RunningCode {
  // `const rules = createRules(…)` collects functions. Other code that uses no import may call any function that it mentions.
  const collectsCode =
    root.step.declares.length > 0 &&
    root.step.uses.some(({ name, isCalled }) => isCalled && root.kept.get(name)?.declaration.step.isFactory);
  const mayCallAll = !collectsCode && isPlain(root, state);
  const isRunning = (time: Time, user: Execution): boolean => {
    if (time === 'now') return user === root;
    if (time === 'handler' || root.step.calls === 'nothing') return false;
    return (time === 'function' && user !== root) || includesCallbacks || mayCallAll || factories.has(user);
  };
  /** The definitions whose closures or instances are called. */
  const factories = new Set<Execution>();
  const values: RunningCode['values'][number][] = [];
  const reached = state.reach(root, (use, user) => {
    const binding = state.resolve(user, use);
    if (!binding || isImport(binding) || use.isPartOfRole) return false;
    const { declaration } = binding;
    if (use.time === 'now' && user !== root) {
      // A call that helped to make an older value does not happen again, but the value may hold its code.
      if (use.isCalled && declaration.step.isFactory) factories.add(declaration);
      return !use.isCalled || declaration.step.isFactory;
    }
    if (!isRunning(use.time, user)) return false;
    if (!isValue(binding)) return use.isCalled || includesCallbacks || mayCallAll;
    if (mayHoldObject(binding, !use.isOpened, state)) values.push({ binding, isCalled: use.isCalled });
    if (!use.isCalled) return callsNotebook(root) && mayCallAll;
    return declaration.step.calls !== 'functions' || isPlain(declaration, state);
  });
  const changes = [root, ...reached.flatMap((one) => state.listMakers(one))].flatMap((user) =>
    user.step.changes.filter(({ time }) => isRunning(time, user)).map((one) => [one, user] as const),
  );
  return { changes: new Map(changes), values };
}

/** Whether a use of a variable can lead to an object. Settings such as `[3, 5]` have none within them. */
function mayHoldObject(binding: Binding, isWhole: boolean, state: NotebookState): boolean {
  const { shape } = binding.declaration.step;
  return shape === 'flat' ? isWhole || state.listChanges(binding).length > 0 : shape !== 'primitive';
}

const callsNotebook = ({ step, kept }: Execution): boolean =>
  step.uses.some(({ name, isCalled }) => isCalled && kept.get(name) !== undefined);

/** Lists a variable, and those that may share the modified object with it. */
function listAliases(binding: Binding, isPart: boolean, state: NotebookState): Binding[] {
  const makers = state.listMakers(binding);
  const isReassigned = makers.some(({ step }) =>
    step.changes.some(({ name, of }) => name === binding.name && of === 'variable'),
  );
  if (!isPart && binding.declaration.step.isFresh && !isReassigned) return [binding];
  const sources = binding.declaration.step.shape === 'table' ? state.listChanges(binding) : makers;
  const mayShare = (use: Use, user: Execution): boolean => {
    const used = state.resolve(user, use);
    // `all.push(list)` stores its argument, whereas `const table = tabulate(SIZES)` is taken to make a new object, whose parts may be shared.
    const isWhole =
      use.isStored ||
      (!use.isOpened && (isPart || user.step.calls !== 'functions' || user.step.declares.length === 0));
    if (!used || used === binding || !mayHoldObject(used, isWhole, state)) return false;
    return (
      use.isStored ||
      !user.step.uses.some(({ name }) => user.kept.get(name)?.declaration.step.kind === 'import')
    );
  };
  return [binding, ...sources.flatMap((maker) => state.reach(maker, mayShare)).filter(isValue)];
}

/** Whether a value may be a closure with a state of its own, such as a counter. */
function hasClosureState({ declaration }: Binding, state: NotebookState): boolean {
  const makers = [declaration, ...state.reach(declaration).map((one) => one.declaration)];
  return (
    isPlain(declaration, state) &&
    makers.some(({ step }) => step.changes.some(({ of, time }) => of === 'closure' && time !== 'now'))
  );
}
