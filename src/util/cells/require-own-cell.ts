/** The part of the kernel's bridge that is needed here, below the layer that declares it. */
interface Kernel {
  getHiddenRun?(): { refuse(action: string): never } | undefined;
}

/**
 * Stops a line that the kernel runs unseen, because a cell further down needs it. The user is asked to run its cell.
 * @param action what the line is about to do, such as "saves a file"
 */
export function requireOwnCell(action: string): void {
  const kernel = Reflect.get(globalThis, Symbol.for('quorumlab.kernel')) as Kernel | undefined;
  kernel?.getHiddenRun?.()?.refuse(action);
}
