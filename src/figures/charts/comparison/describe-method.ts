/* The sentences of a caption that say how `compare` measured its rows. */
import { describeDifferences, findDifferences } from '../../../engines/compare/differences.js';
import { describeDelay, ENDED_EARLY } from '../../../engines/compare/facts.js';
import { countUnfinished, listRowDetails, MEASURES, type RowDetails } from '../../../engines/compare/rows.js';
import { serializeDelay } from '../../../model/network.js';
import { distinct, groupBy } from '../../../util/collections.js';
import { formatList } from '../../../util/format-text.js';
import {
  capitalize,
  formatNumeral,
  formatQuantity,
  formatSetting,
  formatSettings,
} from '../../core/format-text.js';
import { describeParameter } from '../axis-titles.js';

const STRATEGY_TEXTS = {
  strongest: 'make the strongest attack found',
  silent: 'stay silent',
  random: 'lie at random',
};

const RESULT_TEXTS = {
  unsafe: 'An unsafe run violates a safety property.',
  undecided: 'An undecided run is safe, but lacks a decision that success needs.',
  messages: 'Messages are those that loyal nodes send to other nodes, whether or not the run succeeds.',
  time: 'Time runs until the last decision that success needs, in the successful runs.',
};

/** @param drawn the results that the figure shows */
export function describeMethod(rows: readonly object[], drawn: readonly unknown[]): string {
  const all = listRowDetails(rows);
  const protocols = Array.from(
    groupBy(all, ({ label }) => label),
    ([label, details]) => ({ label, details }),
  );

  /** States each fact once, and names its protocols unless it holds for all. */
  const state = (describe: (details: readonly RowDetails[]) => string): string[] =>
    [...groupBy(protocols, ({ details }) => describe(details))]
      .filter(([text]) => text !== '')
      .map(([text, group]) =>
        group.length === protocols.length
          ? `${capitalize(text)}.`
          : `${formatList(group.map(({ label }) => label))}: ${text}.`,
      );

  const strategies = distinct(
    all.filter(({ point }) => Number(point.traitors) > 0).map(({ strategy }) => STRATEGY_TEXTS[strategy]),
  );
  const isLossy = all.some(({ setup }) => setup.system.network.loss !== 0);
  return [
    ...Object.entries(RESULT_TEXTS).flatMap(([name, text]) => (drawn.includes(name) ? text : [])),
    ...(drawn.every((name) => name === 'messages') ? [] : state(describeSuccess)),
    ...(drawn.some((name) => typeof name !== 'string' || name === 'messages') ? state(describeCounting) : []),
    ...(drawn.includes('unsafe') ? state(describeHarm) : []),
    ...state(describeConfiguration),
    strategies.length > 0 &&
      `Traitors, at most as many as stated, ${strategies.join(' or ')}, from the worst positions found${isLossy ? ', and their links lose nothing' : ''}.`,
    strategies.includes(STRATEGY_TEXTS.strongest) &&
      drawn.some((name) => !MEASURES.some((measure) => measure === name)) &&
      `A stronger attack may exist, so the success rate in the true worst case may be lower than its interval${isLossy ? '; these traitors do not adapt to the losses' : ''}.`,
    strategies.length > 0 &&
      MEASURES.some((name) => drawn.includes(name)) &&
      'The traitors aim at failure, so other attacks may cost more.',
    ...state(describeInputs),
    ...state(describeCrashes),
    describeDifferences(findDifferences(all)),
  ]
    .filter(Boolean)
    .join(' ');
}

const describeSuccess = (details: readonly RowDetails[]): string =>
  `success means that ${distinct(details.map(({ setup }) => setup.criterion.description)).join(', or ')}`;

export function describeCounting(details: readonly RowDetails[]): string {
  const counted = details.filter(({ totals }) => countUnfinished(totals) === 0);
  const stopped = counted.find(
    ({ setup, totals }) => setup.settings.until !== undefined && totals.endings['time limit'] > 0,
  );
  if (stopped)
    return `messages are counted up to ${stopped.setup.settings.until} ms, also those sent after success`;
  const endless = counted.filter(({ totals }) => totals.horizon !== null);
  if (endless.length === 0) return '';
  const where = endless.length < counted.length ? 'at some points ' : '';
  return `${where}it keeps running long after success, so messages are counted only until then`;
}

export function describeHarm(details: readonly RowDetails[]): string {
  const { system, criterion } = (details[0] as RowDetails).setup;
  if (criterion.source !== 'outcome' && criterion.source !== 'consensus') return '';
  if ('unsafe' in system.outcomes) return 'a run is unsafe if the system’s own outcomes.unsafe says so';
  if (criterion.source === 'consensus') return '';
  return criterion.allowsDisagreement
    ? 'nodes decide different values even without faults, so a run is unsafe only if a node changes its decision'
    : 'a run is unsafe if it has two different decisions';
}

function describeInputs(details: readonly RowDetails[]): string {
  const setups = details.map(({ setup }) => setup);
  if (setups.some(({ values }) => (values?.length ?? 0) > 1)) return 'the inputs are the worst found';
  const inputs = distinct(
    setups.flatMap(({ system }) =>
      system.inputs.flatMap((input) => (input === null ? [] : JSON.stringify(input))),
    ),
  );
  if (inputs.length === 0 || setups.every(({ criterion }) => criterion.source === 'built-in')) return '';
  return inputs.length === 1 ? `the only input is ${inputs[0]}` : 'the inputs are fixed';
}

function describeCrashes(details: readonly RowDetails[]): string {
  const crashing = details.filter(
    ({ point, setup }) => Number(point.crashed) > 0 || setup.system.faults.crash.length > 0,
  );
  if (crashing.length === 0) return '';
  if (crashing.some(({ point, setup }) => setup.system.faults.crash.length > Number(point.crashed)))
    return 'the system has crashes of its own, besides the stated number';
  const areLast = crashing.every(({ setup: { system } }) => {
    const { crash } = system.faults;
    return (
      crash.length > 0 &&
      crash.every((one) => 'at' in one && one.at === 0 && one.node >= system.nodes - crash.length)
    );
  });
  return areLast
    ? 'the crashed nodes are the last ones, and are down from the start'
    : 'nodes crash as the system specifies';
}

const DESCRIBED_ELSEWHERE = [
  'nodes',
  'participants',
  'depth',
  'traitors',
  'crashed',
  'loss',
  'delay',
  'within',
];

/** Lists what the grid does not show. */
function describeConfiguration(details: readonly RowDetails[]): string {
  const list = (read: (one: RowDetails) => string | false): string =>
    formatList(distinct(details.map(read)).filter((text) => text !== false));
  return [
    list(
      ({ point, setup: { system } }) => point.nodes !== system.nodes && formatQuantity(system.nodes, 'node'),
    ),
    list(describeDefaults),
    list(
      ({ point, strategy, setup }) =>
        Number(point.traitors) > 0 &&
        strategy === 'strongest' &&
        `${setup.timing.replace('partial', 'partially synchronous')} timing`,
    ),
    list(({ scenario }) => scenario.kind === 'schedule' && 'with an attack that chooses the delays'),
    describeDepth(details),
    list(
      ({
        point,
        setup: {
          system: { network },
        },
      }) =>
        !('loss' in point) &&
        network.loss !== 0 &&
        (typeof network.loss === 'number' ? formatSetting('loss', network.loss) : 'loss by link'),
    ),
    describeDelays(details),
    list(({ totals }) => totals.endings.settled > 0 && ENDED_EARLY),
    list(
      ({ setup: { system } }) =>
        Object.keys(system.faults.byzantine).length > 0 && 'with traitors of its own',
    ),
    list(
      ({ setup: { system } }) => system.until !== undefined && `judged at ${formatNumeral(system.until)} ms`,
    ),
    list(
      ({ ignored }) =>
        ignored.some((name) => name !== 'nodes') && `without the parameter ${formatList(ignored)}`,
    ),
  ]
    .filter(Boolean)
    .join(', ');
}

/** Lists the settings that the grid left out, except those that switch something off. */
function describeDefaults({ defaults, setup }: RowDetails): string {
  const settings = Object.entries(defaults)
    .filter(([name, value]) => !DESCRIBED_ELSEWHERE.includes(name) && value !== 'none' && value !== 0)
    .map(([name, value]) => [describeParameter(name, [setup.system.name]), value]);
  return formatSettings(Object.fromEntries(settings));
}

function describeDepth(details: readonly RowDetails[]): string {
  const chosen = details.filter(({ depth, point }) => depth !== undefined && depth !== point.depth);
  if (chosen.length === 0) return '';
  if (chosen.every(({ point }) => point.depth === 'traitors'))
    return 'built anew for each number of traitors';
  const groups = [...groupBy(chosen, ({ depth }) => depth as number)];
  const parts = groups.map(([depth, group]) => {
    const sizes = distinct(group.map(({ setup }) => setup.system.nodes));
    return formatQuantity(depth, 'traitor') + (groups.length > 1 ? ` (${sizes.join(', ')} nodes)` : '');
  });
  return `built for ${formatList(parts)}`;
}

/** Lists all delays, unless the grid shows them, or all are the default. */
function describeDelays(details: readonly RowDetails[]): string {
  const isLabelled = ({ point, ignored, setup }: RowDetails): boolean =>
    !ignored.includes('delay') &&
    (typeof point.delay === 'string' ||
      serializeDelay(setup.system.network.delay) === `constant:${point.delay}`);
  const texts = distinct(details.map(({ setup }) => describeDelay(setup.system.network.delay)));
  if (details.every(isLabelled) || texts.join() === '1 ms') return '';
  return `delays of ${formatList(texts)}`;
}
