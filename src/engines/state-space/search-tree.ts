/**
 * The states that a search has found, numbered in order of discovery, with the step that first reached each. Expanding
 * `states` in order is a breadth-first search, and `pathTo` then returns a shortest path.
 */
export class SearchTree<State, Step> {
  readonly states: State[];
  private readonly numbers: Map<string | number, number>;
  private readonly parents: number[] = [0];
  private readonly steps: (Step | undefined)[] = [undefined];

  /** @param key identifies the root; equal states must have equal keys */
  constructor(key: string | number, root: State) {
    this.states = [root];
    this.numbers = new Map([[key, 0]]);
  }

  /** Adds a state unless its key is known, and returns its number. */
  add(key: string | number, state: State, parent: number, step: Step): number {
    const known = this.numbers.get(key);
    if (known !== undefined) return known;
    this.numbers.set(key, this.states.length);
    this.parents.push(parent);
    this.steps.push(step);
    return this.states.push(state) - 1;
  }

  /** Returns the steps from the root to a state. */
  pathTo(number: number): Step[] {
    const path: Step[] = [];
    for (let at = number; at > 0; at = this.parents[at] as number) path.push(this.steps[at] as Step);
    return path.reverse();
  }
}
