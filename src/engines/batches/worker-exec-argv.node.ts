/** The Node options that control module loading and permissions. */
const MODULE_OPTIONS =
  /^(-[rC]$|--(import|require|conditions|(experimental-)?(loader|permission)|allow-|experimental-\w+-types))/;

/**
 * Returns the `execArgv` option for a new worker thread, if it needs one. A worker that inherits `--input-type` cannot
 * load its file. An explicit list must not contain process-wide options, so only the necessary ones are passed.
 */
export function workerExecArgv(): { execArgv?: string[] } {
  const { execArgv } = process;
  if (!execArgv.some((option) => option.startsWith('--input-type'))) return {};
  const optionAt = (at: number): string =>
    execArgv.slice(0, at + 1).findLast((word) => word.startsWith('-')) ?? '';
  return { execArgv: execArgv.filter((_, at) => MODULE_OPTIONS.test(optionAt(at))) };
}
