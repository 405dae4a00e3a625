import { stderr, stdout } from 'node:process';
import { styleText } from 'node:util';
import type { Command } from 'commander';
import type { Experiment } from '../../experiments/define-experiment.js';
import { experiments } from '../../experiments/registry.js';
import { alignColumns } from '../../util/text/format-text.js';
import { describeRange } from '../parameter-flags.js';

export function addList(program: Command): void {
  program
    .command('list')
    .description('list the built-in experiments with their parameters and outcomes')
    .option('--json', 'print the list as JSON')
    .action(({ json }: { json?: boolean }) => {
      stdout.write(json ? `${JSON.stringify(experiments.map(describeExperiment), null, 2)}\n` : formatList());
      if (!json && stdout.isTTY) stderr.write('Try one: quorumlab sample paxos-round --nodes 5 --loss 0.2\n');
    });
}

function describeExperiment(experiment: Experiment) {
  const { about, slide, parameters } = experiment;
  return {
    experiment: experiment.experiment,
    about,
    slide,
    parameters,
    outcomes: Object.keys(experiment().outcomes),
  };
}

function formatList(): string {
  const blocks = experiments.map((experiment) => {
    const { about, slide, parameters, outcomes } = describeExperiment(experiment);
    const flags = Object.entries(parameters).map(([name, spec]) => [
      `--${name}`,
      describeRange(spec),
      spec.about,
    ]);
    return [
      styleText('bold', experiment.experiment, { stream: stdout }),
      `  ${about} (slide "${slide}")`,
      ...alignColumns(flags).map((line) => `  ${line}`),
      `  outcomes: ${outcomes.join(', ')}`,
    ].join('\n');
  });
  return `${blocks.join('\n\n')}\n`;
}
