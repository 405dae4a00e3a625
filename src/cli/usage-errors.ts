import { type Command, CommanderError } from 'commander';
import { experiments } from '../experiments/registry.js';
import type { Target } from './load-target.js';
import { toFlag } from './parameter-flags.js';

/** Extends commander's usage errors with the available experiments or flags. */
export function explainUsageErrors(
  command: Command,
  target: Target | undefined,
  excluded: readonly string[],
): void {
  command.exitOverride((error) => {
    if (error.code === 'commander.missingArgument') {
      const names = experiments.map((one) => one.experiment).join(', ');
      throw withMessage(
        error,
        `${command.name()} needs a file, such as ./raft.ts, or one of these experiments: ${names}.`,
      );
    }
    if (error.code !== 'commander.unknownOption') throw error;
    const [first = '', ...suggestion] = error.message.split('\n');
    const flag = /'(--[^']+)'/.exec(first)?.[1];
    const parameters = Object.keys(target?.protocol.parameters ?? {}).filter(
      (name) => !excluded.includes(name),
    );
    const name = target?.protocol.experiment ?? command.name();
    if (!target?.isFile && isExperimentFlag(flag) && !excluded.includes(flag?.slice(2) ?? '')) {
      throw withMessage(error, `${name} has no ${flag}; it takes ${parameters.map(toFlag).join(', ')}.`);
    }
    const fixed = target?.isFile && suggestion.length === 0 && parameters.every((name) => name === 'loss');
    const all = command.options.flatMap(({ long, hidden }) => (hidden ? [] : long)).join(', ');
    throw withMessage(
      error,
      `${[first, ...suggestion].join(' ')}; ${name} takes ${all}.${fixed ? ` ${suggestFunction(flag)}` : ''}`,
    );
  });
}

const isExperimentFlag = (flag: string | undefined): boolean =>
  experiments.some(({ parameters }) => Object.keys(parameters).some((name) => toFlag(name) === flag));

/** Explains how to add a parameter to a file that exports a fixed system. */
const suggestFunction = (flag = '--nodes'): string => {
  const name = flag.slice(2).replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
  return `To use ${flag}, export a function with that parameter: export default ({ ${name} = 3 } = {}) => system({ … }).`;
};

const withMessage = ({ exitCode, code }: CommanderError, message: string): CommanderError =>
  new CommanderError(exitCode, code, message);
