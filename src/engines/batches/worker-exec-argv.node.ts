/** Node's options that say how modules are loaded, and what a program may do. */
const OF_MODULES =
  /^(-[rC]$|--(import|require|conditions|(experimental-)?(loader|permission)|allow-|experimental-\w+-types))/;

/**
 * The options of Node for a new thread; none where it can inherit them. It cannot where the program was given as text with
 * `--input-type`: the thread would refuse to load its file. It is then given only what it needs, since it refuses options of the
 * whole process too.
 */
export function workerExecArgv(): { execArgv?: string[] } {
  const { execArgv } = process;
  if (!execArgv.some((option) => option.startsWith('--input-type'))) return {};
  const optionAt = (at: number): string =>
    execArgv.slice(0, at + 1).findLast((word) => word.startsWith('-')) ?? '';
  return { execArgv: execArgv.filter((_, at) => OF_MODULES.test(optionAt(at))) };
}
