import { type Command, CommanderError } from 'commander';
import { experiments } from '../experiments/registry.js';
import type { Target } from './load-target.js';
import { toFlag } from './parameter-flags.js';

/** Has a command that runs a protocol say which flags, or which experiments, there are. */
export function explainUsageErrors(
  command: Command,
  target: Target | undefined,
  leftOut: readonly string[],
): void {
  command.exitOverride((error) => {
    if (error.code === 'commander.missingArgument') {
      const names = experiments.map((one) => one.experiment).join(', ');
      throw said(
        error,
        `say which experiment, or which file of yours, such as ./raft.ts; there are ${names}.`,
      );
    }
    if (error.code !== 'commander.unknownOption') throw error;
    const [first = '', ...suggestion] = error.message.split('\n');
    const flag = /'(--[^']+)'/.exec(first)?.[1];
    const parameters = Object.keys(target?.protocol.parameters ?? {}).filter(
      (name) => !leftOut.includes(name),
    );
    const name = target?.protocol.experiment ?? command.name();
    if (!target?.isFile && isOfAnother(flag) && !leftOut.includes(flag?.slice(2) ?? '')) {
      throw said(error, `${name} has no ${flag}; it takes ${parameters.map(toFlag).join(', ')}.`);
    }
    const fixed = target?.isFile && suggestion.length === 0 && parameters.every((name) => name === 'loss');
    const all = command.options.map(({ long }) => long).join(', ');
    throw said(
      error,
      `${[first, ...suggestion].join(' ')}; ${name} takes ${all}.${fixed ? ` ${asFunction(flag)}` : ''}`,
    );
  });
}

const isOfAnother = (flag: string | undefined): boolean =>
  experiments.some(({ parameters }) => Object.keys(parameters).some((name) => toFlag(name) === flag));

/** How a system as it stands gets a parameter. */
const asFunction = (flag = '--nodes'): string => {
  const name = flag.slice(2).replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
  return `For ${flag}, export a function that takes it: export default ({ ${name} = 3 } = {}) => system({ … }).`;
};

const said = ({ exitCode, code }: CommanderError, message: string): CommanderError =>
  new CommanderError(exitCode, code, message);
