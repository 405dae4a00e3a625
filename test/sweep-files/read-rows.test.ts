import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { curve, heatMap, type ReadRowsOptions, readRows, recorded, table } from '../../src/index.js';

const folder = mkdtempSync(join(tmpdir(), 'quorumlab-'));
afterAll(() => rmSync(folder, { recursive: true }));
const path = join(folder, 'measured.csv');

function read(content: string | Uint8Array, options?: ReadRowsOptions) {
  writeFileSync(path, content);
  return readRows(path, options);
}

const TIDY = 'protocol,loss,messages\n"Paxos, 3 rounds",0.1,1250\nRäft,0.25,19\n';
const ROWS = [
  { protocol: 'Paxos, 3 rounds', loss: 0.1, messages: 1250 },
  { protocol: 'Räft', loss: 0.25, messages: 19 },
];

describe('readRows gives the same rows for a file with', () => {
  test.each<[string, string | Uint8Array]>([
    ['quoted commas', TIDY],
    ['a byte order mark and CRLF', `\uFEFF${TIDY.replaceAll('\n', '\r\n')}`],
    ['all fields quoted', '"protocol","loss","messages"\n"Paxos, 3 rounds","0.1","1250"\n"Räft","0.25","19"'],
    ["R's quotes", '"";"protocol";"loss";"messages"\n"1";"Paxos, 3 rounds";0,1;1250\n"2";"Räft";0,25;19'],
    ['CR', TIDY.replaceAll('\n', '\r')],
    ['UTF-16', Buffer.from(`\uFEFF${TIDY}`, 'utf16le')],
    ['big-endian UTF-16', Buffer.from(`\uFEFF${TIDY}`, 'utf16le').swap16()],
    ['semicolons and decimal commas', 'protocol;loss;messages\nPaxos, 3 rounds;0,1;1.250\nRäft;0,25;19'],
    ['quoted decimal commas', 'protocol,loss,messages\n"Paxos, 3 rounds","0,1",1250\nRäft,"0,25",19'],
    ['tabs', 'protocol\tloss\tmessages\nPaxos, 3 rounds\t0.1\t1,250\nRäft\t0.25\t19'],
    ['a sep= line', 'sep=;\r\nprotocol;loss;messages\r\nPaxos, 3 rounds;0.1;1250\r\nRäft;0.25;19'],
    ["pandas' index", ',protocol,loss,messages\n0,"Paxos, 3 rounds",0.1,1250.0\n1,Räft,0.25,19.0'],
    [
      'an index saved twice',
      ',Unnamed: 0,protocol,loss,messages\n0,0,"Paxos, 3 rounds",.1,1250\n1,1,Räft,.25,19',
    ],
    ['per cent and exponents', 'protocol;loss;messages\nPaxos, 3 rounds;10,0 %;1,25E+03\nRäft;25%;19'],
    ['spaces between thousands', 'protocol;loss;messages\nPaxos, 3 rounds;0,1;1\u202F250\nRäft;0,25;19'],
    ['spaces around fields', 'loss , protocol, messages\n0.1, "Paxos, 3 rounds" , 1250\n 0.25,Räft ,19 '],
    [
      'blank rows and columns',
      ',,,,\n,protocol,loss,messages,\n,"Paxos, 3 rounds",0.1,1250,\n\n,Räft,0.25,19,\n,,,,',
    ],
    ["NumPy's header", `# ${TIDY}`],
    ['a title', `Table 1\n${TIDY}`],
    ['a padded title', `Run 2,,\nDate,2026,\n,,\n${TIDY}`],
    ['a comment', `# by Ada, Ben, and Cy\n${TIDY}`],
  ])('%s', (_, content) => {
    expect(read(content)).toEqual(ROWS);
  });
});

describe('readRows', () => {
  test.each([
    [[{ '# nodes': 3, '# messages': 10 }]],
    [[{ '# nodes': 3, time: 10 }]],
    [[{ '# nodes': 3 }]],
    [[{ '#': 1, time: 10 }]],
    [[{ '# nodes, all': 3, time: 10 }]],
    [
      [
        { '# nodes': 'few', verdict: 'safe' },
        { '# nodes': 'many', verdict: 'unsafe' },
      ],
    ],
  ])('keeps the number sign in the names of the saved table %j', async (rows) => {
    expect(readRows(await table(rows).save(path))).toEqual(rows);
  });

  test('keeps an unquoted number sign if another name has one too', () => {
    expect(read('# nodes,# messages\n3,10')).toEqual([{ '# nodes': 3, '# messages': 10 }]);
  });

  test('reads a missing number as NaN, which no comparison selects, and keeps such words in a column of text', () => {
    const rows = read('region,time\nNA,\nEU,NaN\n,NA\nEU,#N/A\nEU,–\nEU,7\nEU,inf');
    expect(rows.map(({ time }) => time)).toEqual([NaN, NaN, NaN, NaN, NaN, 7, Infinity]);
    expect(rows.slice(0, 3).map(({ region }) => region)).toEqual(['NA', 'EU', '']);
  });

  test('reads booleans', () => {
    const rows = read('run,ok\n1,True\n2,FALSE\n3,\n4,WAHR');
    expect(rows.map(({ ok }) => ok)).toEqual([true, false, null, true]);
  });

  test.each([
    ['time\n1.250\n2', [{ time: 1.25 }, { time: 2 }]],
    ['time\n1,5\n2,25', [{ time: 1.5 }, { time: 2.25 }]],
    [',time\n0,1.5', [{ time: 1.5 }]],
    [',time\nPaxos,1.5', [{ index: 'Paxos', time: 1.5 }]],
    ['time, ms;nodes\n1,5;3', [{ 'time, ms': 1.5, nodes: 3 }]],
    ['a;b\n1,5;2,5', [{ a: 1.5, b: 2.5 }]],
    ['name;tags\nPaxos;a, b, c', [{ name: 'Paxos', tags: 'a, b, c' }]],
    ['note,size\n"Fast" Paxos,5" disk', [{ note: '"Fast" Paxos', size: '5" disk' }]],
    ['note,nodes\na;b,3', [{ note: 'a;b', nodes: 3 }]],
    ['nodes,0.1,0.2\n3,9,8', [{ nodes: 3, 0.1: 9, 0.2: 8 }]],
    [`states\n${2 ** 60}\n${2n ** 60n}`, [{ states: 2 ** 60 }, { states: 2 ** 60 }]],
    [
      ',paxos\n3,12\n5,14',
      [
        { index: 3, paxos: 12 },
        { index: 5, paxos: 14 },
      ],
    ],
    [',Unnamed: 0,time\n4,7,1', [{ index: 4, 'index (2)': 7, time: 1 }]],
    ['\n# time\n12\n\n""\n15\n""', [12, NaN, NaN, 15, NaN].map((time) => ({ time }))],
    ['time\r\r\n12\r\r\n15\r\r\n', [{ time: 12 }, { time: 15 }]],
    ['#,time\n1,9', [{ '#': 1, time: 9 }]],
    ['nodes,note\n3,\n4,\n5,slow', [3, 4, 5].map((nodes) => ({ nodes, note: nodes === 5 ? 'slow' : '' }))],
    ['host;day\n192.168.100.200;12.05.2026', [{ host: '192.168.100.200', day: '12.05.2026' }]],
  ])('reads %j', (content, rows) => {
    expect(read(content)).toEqual(rows);
  });

  test.each([
    ['nodes,time\n3,12\n\n5,timeout', /line 4, column 'time': 'timeout' is not a number.*text: \['time'\]/],
    ['nodes,time\n3,lost\n4,lost\n5,lost\n6,12', /line 2, column 'time': 'lost' is not a number/],
    ['note,time\n"two\nlines",12\nb,#DIV/0!', /line 4, column 'time'/],
    ['note,time\r\n"two\r\nlines",12\r\nb,#DIV/0!', /line 4, column 'time'/],
    ['sep=;\nnodes;time\n3;12\n5;12 ms', /line 4, column 'time'/],
    ['nodes;time\n3;1,5\n4;2,5\n5;3.5', /line 4, column 'time': '3.5' is not a number with a decimal comma/],
    ['nodes;time\n3;1.250', /line 2, column 'time': '1.250' can be read in two ways.* 1\.25, .* 1250\./],
    ['nodes,time\n3,"1,250"', /line 2, column 'time': '1,250' can be read in two ways/],
    ['traitors,time\n"1,2",1.250\n"1,3",2', /line 2, column 'time': '1.250' can be read in two ways/],
    ['nodes,success\n3,93%\n5,71', /line 3, column 'success': '71' has no % sign/],
    ['nodes,unsafe\n3,0.5%\n4,0\n5,0.8', /line 4, column 'unsafe': '0.8' has no % sign/],
    ['id,time\n12345678901234567891,1', /line 2, column 'id'.* more digits .*text: \['id'\]/],
    ['name,time\nPaxos,12 ms,ok\nRaft,14 ms,ok', /line 2: expected 2 fields/],
    ['run,ok\n1,true\n2,ture', /line 3, column 'ok': 'ture' is neither true nor false/],
    ['nodes,loss,time\n3,0.1,12\n5,0.2', /line 3: expected 3 fields.* ends before the column 'time'/],
    ['nodes,time\n3,12,5\n5,14,5', /line 2: expected 2 fields.* after the last column, 'time'/],
    ['name,time\nPaxos,12,5\nRaft,14,5', /line 2: expected 2 fields/],
    ['nodes,time,\n3,12,\n5,14,5', /line 3: column 3 holds '5', but has no name/],
    ['nodes,note\n3,"slow\n5,fast', /line 2: a cell starts with a quote/],
    ['nodes,note\n3,"slow\n5,"fast"', /line 2: a cell starts with a quote/],
    ['nodes run time\n3 100', /line 2: '3 100' seems to have spaces between its fields/],
    ['3.0e+00 1.25e+01\n5.0e+00 1.4e+01', /line 1: expected the names of the columns/],
    ['protocol,sent\nPaxos,10\nRaft,20\nTotal,30', /line 4: this seems to be a row of totals/],
    ['nodes,time\n3,10\n5,21\n,31', /line 4: this seems to be a row of totals/],
    ['protocol,time\nPaxos,10\nRaft,11\nPBFT,13\nAverage,11.33', /line 5: this seems to be a row of totals/],
    ['Type,Name,Count\nGET,/a,4\nPUT,/b,5\n,Aggregated,9', /line 4: this seems to be a row of totals/],
    ['protocol,sent\nPaxos,10\nRaft,20\nTotal,30\nMean,15', /line 4: this seems to be a row of totals/],
    ['nodes,time\n,ms\n3,10\n5,21', /line 2/],
    ['protocol,time\n,(ms)\nPaxos,10\nRaft,21', /line 2/],
    ['protocol,time\n,[s]\nPaxos,10', /line 2/],
    ['nodes,loss\n-,%\n3,10\n5,21', /line 2/],
    ['nodes,time\n3,12\n3,13\nnodes,time,sent\n5,14,20\n5,15,22\n5,16,20', /line 4: a second table/],
    ['time\n12\n\nnodes,ms\n5,14\n5,15', /line 4: a second table/],
    ['name,time\na,1\na,2\nb,1,2\nb,1,2\nb,1,2\nb,1,2', /line \d/],
    ['time,time\n1,2', /line 1: the column 'time' appears twice/],
    ['3,12\n5,14', /line 1: expected the names of the columns/],
    ['nodes,time\n', /has no rows/],
    [' \n', /is empty/],
    ['PK\x03\x04', /Save the sheet as CSV/],
    ['[{ "nodes": 3 }]', /is not a CSV file/],
  ])('refuses %j', (content, message) => {
    expect(() => read(content)).toThrow(message);
  });

  test('refuses a file that is not Unicode, and says how to save it', () => {
    expect(() => read(Buffer.from(TIDY, 'latin1'))).toThrow(/measured\.csv, line 3: .*"CSV UTF-8"/);
  });

  test.each([
    'nodes time\n3 12.5\n5 140',
    '# nodes time\n3.000000000000000000e+00 1.250000000000000000e+01\n5.0e+00 1.4e+02\n',
    '# measured on a laptop\r\n# nodes   time\r\n    3   12.5\r\n\r\n# a second block\r\n    5  140\r\n',
    '"nodes" "time"\n3 12,5\n5 140',
  ])('reads the columns between the spaces of %j', (content) => {
    expect(read(content)).toEqual([
      { nodes: 3, time: 12.5 },
      { nodes: 5, time: 140 },
    ]);
  });

  test('keeps one column whose words are names, or numbers with their unit', () => {
    expect(read('run name\nrun 1\nrun 2')).toEqual([{ 'run name': 'run 1' }, { 'run name': 'run 2' }]);
    expect(read('full name\nphase king\noral messages')).toEqual([
      { 'full name': 'phase king' },
      { 'full name': 'oral messages' },
    ]);
    expect(read('response time\n12 ms\n14 ms')).toEqual([
      { 'response time': '12 ms' },
      { 'response time': '14 ms' },
    ]);
  });

  test("takes a last row called 'total' for data unless it sums up the others", () => {
    expect(read('order,sent\nfifo,10\ncausal,20\ntotal,45')).toHaveLength(3);
    expect(read('consistency,replicas,ms\none,1,10\nquorum,2,15\nall,3,40')).toHaveLength(3);
    expect(read('order,sent\nfifo,10\ncausal,20\ntotal,30', { text: ['order'] })).toHaveLength(3);
  });

  test('follows the options that its errors suggest', () => {
    expect(read('nodes;time\n3;1.250', { decimal: ',' })).toEqual([{ nodes: 3, time: 1250 }]);
    expect(read('nodes;time\n3;1.250', { decimal: '.' })).toEqual([{ nodes: 3, time: 1.25 }]);
    expect(read('id,n\n007,1\nx,2', { text: ['id'] }).map(({ id }) => id)).toEqual(['007', 'x']);
    expect(() => read('id,n\n1,2', { text: ['ID'] })).toThrow(/names 'ID', but the columns .* are id, n/);
  });

  test('reads back what table saves', async () => {
    const rows = [
      { name: '=A1, "b"\nc', rate: 1 / 300, time: 1.234, limit: Infinity, safe: true },
      { name: '-x', rate: 1e-21, time: Number.NaN, limit: -3, safe: false },
    ];
    expect(readRows(await table(rows).save(path))).toEqual(rows);
  });

  test.each([
    [
      'a table of words above the header',
      'name,kind\nPaxos,crash\n\nnodes,time,sent\n3,1,2\n5,2,3',
      'above line 4',
    ],
    ['empty lines that end in carriage returns', 'time\r1\r\r', 'empty lines'],
  ])('warns that it leaves out %s', (_, content, text) => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    read(content);
    expect(warn.mock.calls.join()).toContain(text);
    warn.mockRestore();
  });

  test('reads the table below a title of two lines, which it cannot tell from a table of words', () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    expect(read('Paxos\nMeasured on Monday\nnodes,time,sent\n3,1,2\n5,2,3')).toEqual([
      { nodes: 3, time: 1, sent: 2 },
      { nodes: 5, time: 2, sent: 3 },
    ]);
    expect(warn.mock.calls.join()).toContain('above line 3');
    warn.mockRestore();
  });

  test('does not warn about a tidy file', () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    read(TIDY);
    read('time\r\r\n12\r\r\n');
    expect(warn).not.toHaveBeenCalled();
    warn.mockRestore();
  });

  test('keeps the last empty cell of a saved column, and warns of empty lines in its place', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    expect(readRows(await table([{ time: 1 }, { time: null }]).save(path))).toEqual([
      { time: 1 },
      { time: NaN },
    ]);
    expect(read('time\n1\n\n')).toEqual([{ time: 1 }]);
    expect(warn).toHaveBeenCalledOnce();
    warn.mockRestore();
  });

  test('gives rows that the charts take, and that compile without casts', () => {
    const rows = read('nodes,loss,time\n3,0,10\n3,0.1,11\n5,0,12\n5,0.1,14');
    const large = rows.filter((row) => row.nodes > 3);
    const joined = [{ nodes: 5, loss: 0.2, time: 20 }, ...large];
    expect(curve(joined, { x: 'loss', y: 'time' }).rows).toHaveLength(3);
    expect(heatMap(rows, { x: 'loss', y: 'nodes', value: (row) => row.time / 2 }).rows).toHaveLength(4);
  });
});

test.each(['loss,success\n0,1', 'nodes,count,rate\n3,1,0.5'])(
  'recorded names readRows when it is given the table %j',
  (content) => {
    writeFileSync(path, content);
    expect(() => recorded(path)).toThrow(/use readRows\('.*measured\.csv'\)/);
  },
);

test.each([
  `${'a long name '.repeat(8)}.csv`,
  "Zoë's $HOME.csv",
  ...(process.platform === 'win32' ? [] : ['new\\table "1" \\".csv']),
])('the call that recorded suggests for the file %j can be pasted', (name) => {
  const file = join(folder, name);
  writeFileSync(file, 'loss,success\n0,1');
  let call = '';
  try {
    recorded(file);
  } catch (error) {
    call = /readRows\(.*\)/.exec(String(error))?.[0] ?? '';
  }
  expect(runInNewContext(call, { readRows })).toEqual([{ loss: 0, success: 1 }]);
});
