/** A model of a notebook's variables, in the kernel or in an imagined Run All. It knows how values were made, but not what they are. */
import { hashText } from '../jupyter/cell-fingerprint.js';
import { type CellStatement, ROLE_BUILDERS, type Use } from './cell-statements.js';

/** A statement at its place in the notebook. */
export interface Step extends CellStatement {
  /** The index among the code cells, when the step was read. */
  readonly cell: number;
  readonly cellId: string;
}

/** One execution of a step. */
export interface Execution {
  readonly step: Step;
  /** Whether the user ran it. Otherwise it was supplied. */
  readonly isOwn: boolean;
  /** The variables that it names, as they were when it ran. */
  readonly kept: Map<string, Binding | undefined>;
  /** The names that were declared together with it. */
  readonly siblings: ReadonlySet<string>;
  /** Equal for the same statement with the same inputs, so running a cell again outdates nothing. Undefined until its turn. */
  version: string | undefined;
}

/** A variable. Declaring a name again creates another. */
export interface Binding {
  readonly name: string;
  readonly declaration: Execution;
}

/** The library's functions that call no handler. */
const BUILDERS = [...ROLE_BUILDERS, 'system', 'range', 'todo'];

/** A value keeps what it was built from, and a function the variables of its own cell. It looks up the others at each call. */
export const isLookedUp = ({ siblings }: Execution, { name, time }: Pick<Use, 'name' | 'time'>): boolean =>
  time !== 'now' && !siblings.has(name);

const identify = ({ version, step }: Execution): string => version ?? step.signature;

/** The executions that have made a variable's value, starting with its declaration. */
interface History {
  readonly makers: readonly Execution[];
  /** Whether the user ran any of them. */
  readonly isOwn: boolean;
}

/** Immutable. */
export class NotebookState {
  readonly names: ReadonlyMap<string, Binding>;
  /** Only those of the variables that have been changed. */
  readonly #histories: ReadonlyMap<Binding, History>;

  constructor(
    names: ReadonlyMap<string, Binding> = new Map(),
    histories: ReadonlyMap<Binding, History> = new Map(),
  ) {
    this.names = names;
    this.#histories = histories;
  }

  /** Declares the variables of some steps of one cell, all at once as JavaScript does. Their executions are yet to run. */
  declare(steps: readonly Step[], isOwn: boolean): { state: NotebookState; executions: Execution[] } {
    const siblings = new Set(steps.flatMap(({ declares }) => declares));
    const executions = steps.map(
      (step): Execution => ({ step, isOwn, siblings, kept: new Map(), version: undefined }),
    );
    const names = new Map(this.names);
    for (const declaration of executions)
      for (const name of declaration.step.declares) names.set(name, { name, declaration });
    for (const { step, kept } of executions)
      for (const name of [...step.uses.map((use) => use.name), ...step.types])
        kept.set(name, names.get(name));
    return { state: new NotebookState(names, this.#histories), executions };
  }

  change(bindings: readonly Binding[], execution: Execution): NotebookState {
    if (bindings.length === 0) return this;
    const histories = new Map(this.#histories);
    for (const one of bindings)
      histories.set(one, {
        makers: [...this.listMakers(one), execution],
        isOwn: execution.isOwn || this.isOwn(one),
      });
    return new NotebookState(this.names, histories);
  }

  forget(names: readonly string[]): NotebookState {
    return new NotebookState(
      new Map([...this.names].filter(([name]) => !names.includes(name))),
      this.#histories,
    );
  }

  restore(bindings: readonly Binding[]): NotebookState {
    const restored = bindings.map((one) => [one.name, one] as const);
    return new NotebookState(new Map([...this.names, ...restored]), this.#histories);
  }

  listChanges(binding: Binding): readonly Execution[] {
    return this.listMakers(binding).slice(1);
  }

  /** Lists the executions that have made a variable's value. */
  listMakers(binding: Binding): readonly Execution[] {
    return this.#histories.get(binding)?.makers ?? [binding.declaration];
  }

  /** Whether the user has declared or changed a variable. */
  isOwn(binding: Binding | undefined): boolean {
    return binding !== undefined && (this.#histories.get(binding) ?? binding.declaration).isOwn;
  }

  resolve(execution: Execution, use: Pick<Use, 'name' | 'time'>): Binding | undefined {
    return (isLookedUp(execution, use) ? this.names : execution.kept).get(use.name);
  }

  /** Lists the variables that an execution reaches through the uses that `isFollowed` accepts, and through their values. */
  reach(root: Execution, isFollowed: (use: Use, user: Execution) => boolean = () => true): Binding[] {
    const found = new Set<Binding>();
    const executions = new Set([root]);
    for (const execution of executions) {
      for (const use of execution.step.uses) {
        const binding = isFollowed(use, execution) && this.resolve(execution, use);
        if (!binding || found.has(binding)) continue;
        found.add(binding);
        for (const maker of this.listMakers(binding)) executions.add(maker);
      }
    }
    return [...found];
  }

  /** Lists the variables that an execution may read as it runs. What its value will look up later is no input. */
  listInputs(root: Execution): Binding[] {
    const { calls, uses } = root.step;
    // Reading a property can call a getter.
    if (calls === 'nothing' && uses.every(({ time, isStored }) => time !== 'now' || isStored))
      return this.reach(root, ({ time }) => time === 'now');
    const parts: Binding[] = [];
    const outsideHandlers = this.reach(root, (use, user) => {
      const part = use.isPartOfRole && this.resolve(user, use);
      if (part) parts.push(part);
      return !part && use.time !== 'handler';
    });
    const isEngine = ({ name, declaration }: Binding): boolean =>
      declaration.step.kind === 'import' && !BUILDERS.includes(name);
    const callsRole = uses.some(
      ({ name, time, isCalled }) =>
        isCalled &&
        time === 'now' &&
        root.kept
          .get(name)
          ?.declaration.step.uses.some((use) => use.time === 'now' && BUILDERS.includes(use.name)),
    );
    return callsRole || outsideHandlers.some(isEngine) ? this.reach(root) : [...outsideHandlers, ...parts];
  }

  /** Returns equal texts for variables that were made in the same way. */
  describe(bindings: readonly Binding[]): string {
    return bindings.map((one) => this.listMakers(one).map(identify)).join(' ');
  }

  /**
   * Hashes a statement, the lines that made its `inputs`, and which of these values each line uses. The lines' places and
   * their copies do not count. Outputs store such hashes: see output-stamps.ts before changing them.
   */
  hash(root: Execution, inputs: readonly Binding[]): string {
    // The version of a change covers the changes before it.
    const values = new Map<Binding | undefined, string>(
      inputs.map((one) => [one, identify(this.listMakers(one).at(-1) as Execution)]),
    );
    const describeUses = (user: Execution): string =>
      `${identify(user)} ${user.step.uses.map((use) => values.get(this.resolve(user, use)))}`;
    // A version also covers what its line has used at once, but not what its functions will find.
    const withFunctions = inputs.flatMap((one) =>
      this.listMakers(one).filter(({ step }) => step.uses.some(({ time }) => time !== 'now')),
    );
    return hashText(
      [...new Set([describeUses(root), ...values.values(), ...withFunctions.map(describeUses)])].join('\n'),
    );
  }
}
