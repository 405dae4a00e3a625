/** Ordinary calls on users' own protocols and rows. They take the library as an argument, so that a release can run them too. */
import type * as Quorumlab from '../../../dist/index.js';

type Library = typeof Quorumlab;
type Options = Partial<Quorumlab.SystemOptions<string, { acks: number[] }>>;
type Message = { type: 'Value' } | { type: 'Ack' };

export interface OrdinaryCall {
  readonly name: string;
  /** Returns a list of numbers for each column of a result, or for each line of a chart. */
  readonly call: () => number[][];
  /** Calculated without the library. */
  readonly expected: number[][];
  /** The allowed sampling error, about four standard errors. */
  readonly error?: number;
  readonly warning?: RegExp;
}

export function listProtocolCalls({
  compare,
  curve,
  machine,
  sweep,
  system,
  uniform,
}: Library): OrdinaryCall[] {
  /** Node 0 sends its value to four others every `period` ms, `times` times. With `acks`, it skips those that have answered. */
  const announce = ({ period = 10, times = Infinity, acks = false }, options: Options = {}) => {
    const send = (me: { acks: number[]; sent: number }, node: Quorumlab.Context<Message>): void => {
      const waiting = [1, 2, 3, 4].filter((id) => !me.acks.includes(id));
      for (const id of waiting) node.send(id, { type: 'Value' });
      if (times < Infinity) me.sent++;
      if (waiting.length > 0 && me.sent < times) node.setTimer('again', period);
    };
    const role = machine<{ acks: number[]; sent: number }, Message>({
      state: () => ({ acks: [], sent: 0 }),
      start(me, node) {
        if (node.id !== 0) return;
        node.decide(1);
        send(me, node);
      },
      timer: { again: send },
      on: {
        Value(_me, _message, from, node) {
          node.decide(1);
          if (acks) node.send(from, { type: 'Ack' });
        },
        Ack(me, _message, from) {
          if (!me.acks.includes(from)) me.acks.push(from);
        },
      },
    });
    return system({ nodes: 5, role, ...options, outcomes: { success, ...options.outcomes } });
  };
  const success = ({ nodes }: Quorumlab.End): boolean =>
    nodes.every(({ decided, crashed }) => crashed || decided === 1);
  const once = announce({ times: 1 });
  const ownResults: Options = {
    outcomes: { heard: ({ nodes }) => nodes[0]!.state.acks.length >= 3 },
    measures: { acks: ({ nodes }) => nodes[0]!.state.acks.length },
  };

  const SETTINGS = { trials: 400, workers: 1 };
  const measure =
    (columns: string, ...[protocols, grid, options]: Parameters<typeof compare>) =>
    () => {
      const rows = compare(protocols, grid, { ...SETTINGS, ...options });
      return columns
        .split(' ')
        .map((name) => rows.map((row) => row[name]?.rate ?? row[name]?.mean ?? Number.NaN));
    };
  const period = [2, 10, 50];

  return [
    { name: 'one broadcast', call: measure('success messages time', once, {}), expected: [[1], [4], [1]] },
    {
      name: 'one broadcast under loss',
      call: measure('success messages', once, { loss: [0.1, 0.3] }),
      expected: [
        [0.9 ** 4, 0.7 ** 4],
        [4, 4],
      ],
      error: 0.1,
    },
    {
      name: 'a protocol that stops is counted to its end',
      call: measure('messages time', announce({ times: 5 }), {}),
      expected: [[5 * 4], [1]],
    },
    {
      name: 'repetitions under loss',
      call: measure('success', ({ times }) => announce({ times }), { times: [2, 3], loss: 0.5 }),
      expected: [[0.75 ** 4, 0.875 ** 4]],
      error: 0.1,
    },
    {
      name: 'a grid of delays',
      call: measure('time', ({ delay }) => announce({ times: 1 }, { network: { delay } }), {
        delay: [0.5, 3],
      }),
      expected: [[0.5, 3]],
    },
    {
      name: 'the largest of four uniform delays',
      call: measure('time', announce({ times: 1 }, { network: { delay: uniform(0, 5) } }), {}),
      expected: [[(5 * 4) / 5]],
      error: 0.17,
    },
    {
      name: 'heartbeats with until in the system',
      call: measure('messages time', ({ period }) => announce({ period }, { until: 200 }), { period }),
      expected: [period.map((ms) => 4 * (1 + 200 / ms)), [1, 1, 1]],
    },
    {
      name: 'heartbeats with until in the options',
      call: measure('messages time', ({ period }) => announce({ period }), { period }, { until: 200 }),
      expected: [period.map((ms) => 4 * (1 + 200 / ms)), [1, 1, 1]],
    },
    {
      name: 'the option until replaces that of the system',
      call: measure('messages', announce({}, { until: 200 }), {}, { until: 25 }),
      expected: [[3 * 4]],
    },
    {
      name: 'a grid of deadlines',
      call: measure('messages', ({ limit }) => announce({}, { until: limit }), { limit: [15, 45] }),
      expected: [[2 * 4, 5 * 4]],
    },
    {
      name: 'runs that fail by their deadline keep their messages',
      call: measure('success messages', announce({}), { loss: 0.5 }, { until: 25 }),
      expected: [[0.875 ** 4], [3 * 4]],
      error: 0.1,
    },
    {
      name: 'a deadline after the end changes nothing',
      call: measure('messages time', announce({ times: 2 }), {}, { until: 500 }),
      expected: [[2 * 4], [1]],
    },
    {
      name: 'endless heartbeats are measured at the first success',
      call: measure('success messages time', announce({}), {}),
      expected: [[1], [4], [1]],
    },
    // The rounds are the largest of four geometric variables, whose mean follows by inclusion and exclusion.
    {
      name: 'endless heartbeats under loss',
      call: measure('messages', announce({}), { loss: 0.5 }),
      expected: [[4 * (4 * 2 - (6 * 4) / 3 + (4 * 8) / 7 - 16 / 15)]],
      error: 1.4,
    },
    {
      name: 'resending until acknowledged',
      call: measure('messages time heard acks', announce({ acks: true }, ownResults), {}),
      expected: [[8], [1], [1], [4]],
    },
    // Each node needs four attempts on average, and acknowledges half of them.
    {
      name: 'resending under loss',
      call: measure('messages', announce({ acks: true }), { loss: 0.5 }),
      expected: [[4 * (4 + 2)]],
      error: 2,
    },
    {
      name: 'resending to crashed nodes until a deadline',
      call: measure('messages', announce({ acks: true }, { until: 200 }), { down: [0, 1, 2] }),
      expected: [[0, 1, 2].map((down) => 2 * (4 - down) + 21 * down)],
    },
    // At 1 ms, three acknowledgements have been sent, and none has arrived.
    {
      name: 'outcomes and measures at the first success',
      call: measure('messages heard acks', announce({ acks: true }, ownResults), { down: 1 }),
      expected: [[4 + 3], [0], [0]],
    },
    {
      name: 'outcomes and measures at a deadline',
      call: measure('messages heard acks', announce({ acks: true }, { ...ownResults, until: 15 }), {
        down: 1,
      }),
      expected: [[4 + 3 + 1], [1], [3]],
    },
    {
      name: 'a function that passes the loss on',
      call: measure('success', ({ loss }) => announce({ times: 1 }, { network: { loss } }), { loss: 0.2 }),
      expected: [[0.8 ** 4]],
      error: 0.1,
    },
    {
      name: 'a function that reads the loss without passing it on',
      call: measure('success', ({ loss }) => announce({ times: loss > 0 ? 2 : 1 }), { loss: 0.5 }),
      expected: [[0.75 ** 4]],
      error: 0.1,
      warning: /reads `loss`/,
    },
    {
      name: 'a sweep',
      call: () => [
        sweep(
          ({ loss }) => announce({ times: 1 }, { network: { loss } }),
          { loss: [0, 0.2] },
          { trials: 400 },
        ).points.map(({ sample }) => sample.outcomes.success!.rate),
      ],
      expected: [[1, 0.8 ** 4]],
      error: 0.1,
    },
    {
      name: 'a chart of a comparison',
      call: () =>
        readLines(
          curve(
            compare(({ times }) => announce({ times }), { times: [1, 2, 3] }, SETTINGS),
            { x: 'times', y: 'messages' },
          ),
        ),
      expected: [[4, 8, 12]],
    },
    {
      name: 'a chart of a comparison whose x is renamed',
      call() {
        const rows = compare(({ times }) => announce({ times }), { times: [1, 2, 3] }, SETTINGS);
        return readLines(
          curve(
            rows.map(({ times, messages }) => ({ k: times, messages })),
            { x: 'k', y: 'messages' },
          ),
        );
      },
      expected: [[4, 8, 12]],
    },
  ];
}

/** Returns the y values of each joined line, ordered by their first. */
function readLines({ data }: Quorumlab.Figure): number[][] {
  return (data as readonly { mode?: string; fill?: string; y?: number[] }[])
    .flatMap(({ mode, fill, y }) =>
      mode?.includes('lines') && !fill && typeof y?.[0] === 'number' ? [y] : [],
    )
    .sort((a, b) => a[0]! - b[0]!);
}

export function listRowCalls({ curve }: Library): OrdinaryCall[] {
  /** Three series that cross, at 1, 2 and 4 clients. */
  const SERIES = [
    [10, 50, 30],
    [20, 20, 80],
    [60, 20, 10],
  ];
  const MEAN = [[30, 30, 40]];
  const tabulate = (column: string, values: readonly unknown[]) =>
    values.flatMap((value, i) =>
      SERIES[i]!.map((latency, x) => ({ [column]: value, clients: 2 ** x, latency })),
    );
  const plot =
    (rows: readonly object[], options = {}) =>
    () =>
      readLines(
        curve(rows as { clients: number; latency: number }[], { x: 'clients', y: 'latency', ...options }),
      );

  const sizes = tabulate('nodes', [3, 5, 7]);
  /** Three runs of each point, whose mean is its value in `SERIES`. */
  const runs = sizes.flatMap((row) =>
    [8, -3, -5].map((noise, run) => ({ ...row, run, latency: row.latency + noise })),
  );
  const log = runs.map(({ run: _, ...row }) => row);

  return [
    { name: 'one series', call: plot(tabulate('nodes', [3])), expected: SERIES.slice(0, 1) },
    { name: 'protocols give lines', call: plot(tabulate('protocol', ['A', 'B', 'C'])), expected: SERIES },
    { name: 'sizes give lines', call: plot(sizes), expected: SERIES },
    { name: 'depths give lines', call: plot(tabulate('depth', [0, 1, 2])), expected: SERIES },
    { name: 'an unknown column gives lines', call: plot(tabulate('fanout', [1, 2, 3])), expected: SERIES },
    {
      name: 'a boolean gives lines',
      call: plot(tabulate('fifo', [true, false])),
      expected: SERIES.slice(0, 2),
    },
    { name: 'runs are averaged', call: plot(tabulate('run', [1, 2, 3])), expected: MEAN },
    { name: 'trials are averaged', call: plot(tabulate('trial', [0, 1, 2])), expected: MEAN },
    { name: 'seeds are averaged', call: plot(tabulate('seed', [7, 42, 99])), expected: MEAN },
    { name: 'runs of each size, with a slow first run', call: plot(runs), expected: SERIES },
    {
      name: 'runs that are sorted by their result',
      call: plot(runs.toSorted((a, b) => a.latency - b.latency)),
      expected: SERIES,
    },
    { name: 'a log without a run column', call: plot(log), expected: SERIES },
    { name: 'a log with one run appended', call: plot([...log, sizes[0]!]), expected: SERIES },
    {
      name: 'a log with one run missing',
      call: plot(log.slice(1)),
      expected: [[(7 + 5) / 2, 50, 30], ...SERIES.slice(1)],
    },
    { name: 'by keeps runs apart', call: plot(tabulate('run', [1, 2, 3]), { by: 'run' }), expected: SERIES },
    { name: 'by names the parameter', call: plot(runs, { by: 'nodes' }), expected: SERIES },
    {
      name: 'a mean that mixes a column of few values',
      call: plot(tabulate('run', [1, 2, 3]).map((row, i) => ({ ...row, disks: i < 3 ? 1 : 2 }))),
      expected: MEAN,
      warning: /disks.*by/,
    },
  ];
}
