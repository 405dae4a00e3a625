/** Layouts of subplots, as students write them. */
const line = { x: [3, 5, 7], y: [120, 480, 950] };
const LONG = ['Messages per decided value', 'Time until all have decided'];

function createGrid(rows: number, columns: number, trace: object = line, more: Record<string, unknown> = {}) {
  const suffixes = Array.from({ length: rows * columns }, (_, i) => (i === 0 ? '' : i + 1));
  const axes = suffixes.flatMap((n) =>
    Object.entries({ [`xaxis${n}`]: 'Nodes', [`yaxis${n}`]: 'Messages' }).map(([name, title]) => [
      name,
      { title, ...(more[name] as object) },
    ]),
  );
  return {
    data: suffixes.map((n) => ({ ...trace, xaxis: `x${n}`, yaxis: `y${n}` })),
    layout: { grid: { rows, columns, pattern: 'independent' }, ...more, ...Object.fromEntries(axes) },
  };
}

const headings = ['', '2'].map((n) => ({
  text: `Protocol ${n || 1}`,
  showarrow: false,
  xref: `x${n} domain`,
  yref: `y${n} domain`,
  x: 0.5,
  y: 1,
  yanchor: 'bottom',
}));
const names = { type: 'bar', x: ['Oral messages', 'Signed messages', 'Phase king'], y: [3, 5, 4] };

export const FITTING = {
  '1 × 2': createGrid(1, 2),
  '1 × 3': createGrid(1, 3),
  '2 × 1': createGrid(2, 1),
  '3 × 1': createGrid(3, 1),
  '2 × 2': createGrid(2, 2),
  '2 × 3': createGrid(2, 3),
  'a grid with an empty row': createGrid(1, 2, line, {
    grid: { rows: 2, columns: 2, pattern: 'independent' },
  }),
  'named subplots with empty places': createGrid(1, 3, line, {
    grid: {
      subplots: [
        ['xy', '', ''],
        ['x2y2', 'x3y3', ''],
      ],
    },
  }),
  'plots of small values': createGrid(1, 2, { ...line, y: [0.0002, 0.0005, 0.0012] }),
  'plots of large values': createGrid(1, 2, { ...line, y: [-1_000_010, -1_000_020, -1_000_045] }),
  'plots with a shared axis and long titles': {
    data: [line, { ...line, yaxis: 'y2' }],
    layout: {
      grid: { rows: 2, columns: 1 },
      xaxis: { title: 'Nodes' },
      yaxis: { title: LONG[0] },
      yaxis2: { title: LONG[1] },
    },
  },
  'plots with headings': createGrid(2, 1, line, { annotations: headings, title: 'Two protocols' }),
  'bars with long names': createGrid(2, 2, names, { showlegend: false }),
  'horizontal bars': createGrid(1, 2, { type: 'bar', orientation: 'h', x: names.y, y: names.x }),
  'histograms in a large font': createGrid(
    2,
    2,
    { type: 'histogram', x: [1, 2, 2, 3] },
    { font: { size: 26 } },
  ),
  'a figure of a given size': createGrid(2, 2, line, { width: 800, height: 520 }),
  'plots with an axis on the right': createGrid(1, 2, line, {
    yaxis: { side: 'right' },
    yaxis2: { title: LONG[0] },
  }),
  'an inset': {
    data: [line, { ...line, xaxis: 'x2', yaxis: 'y2' }],
    layout: {
      xaxis2: { domain: [0.15, 0.45], anchor: 'y2' },
      yaxis2: { domain: [0.65, 0.95], anchor: 'x2' },
    },
  },
};

const placeByDomains = (letter: string, other: string) => {
  const { data, layout } = createGrid(1, 2, line, {
    [`${letter}axis`]: { domain: [0, 0.45] },
    [`${letter}axis2`]: { domain: [0.55, 1], anchor: `${other}2` },
    [`${other}axis2`]: { anchor: `${letter}2` },
  });
  const { grid: _, ...placed } = layout;
  return { data, layout: placed };
};

export const COLLIDING = {
  'domains side by side': placeByDomains('x', 'y'),
  'domains above each other': placeByDomains('y', 'x'),
  'narrow gaps': createGrid(1, 2, line, { grid: { rows: 1, columns: 2, pattern: 'independent', xgap: 0.1 } }),
};

export const LONG_TITLES = {
  data: [line],
  layout: {
    title: {
      text: 'Messages',
      subtitle: {
        text: 'Each point is the mean of a thousand runs of one round of Paxos, on a network that loses a tenth of its messages',
      },
    },
    xaxis: { title: 'Number of nodes that take part in the round, including the leader and every acceptor' },
    yaxis: { title: 'Mean number of messages that are sent until all have decided' },
  },
};
