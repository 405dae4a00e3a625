/** The cell history survives restarts, locks and damage to its file. */
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { stripVTControlCharacters } from 'node:util';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { History } from '../../src/protocol/cell-history.js';
import { Client } from '../support/kernel-client.js';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorumlab-history-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Runs these cells in a session. `state` is the value of QUORUMLAB_STATE. */
function session(codes: readonly string[], state = folder): History {
  const history = new History(join(state, 'history.sqlite'));
  for (const [at, code] of codes.entries()) history.add(at + 1, code);
  return history;
}
const ask = (history: History, content: object) =>
  history.reply({ raw: true, output: false, ...content }).history;

/** Returns the result of `work` and what it logged. */
function captureLog<T>(work: () => T): [result: T, log: string] {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  try {
    const result = work();
    return [result, write.mock.calls.map(([text]) => text).join('')];
  } finally {
    write.mockRestore();
  }
}

test('after a restart, the error for an undefined name quotes its earlier declaration, and concurrent kernels get separate history sessions', async () => {
  const start = () => Client.start({ env: { QUORUMLAB_STATE: folder } });
  const before = await start();
  await before.run('// Votes, by name.\nconst counts = { yes: 2 };\ncounts.yes');
  await before.close();
  const [kernel, other] = await Promise.all([start(), start()]);
  const [{ reply }, { reply: same }] = await Promise.all([
    kernel.run('counts.yes + 1'),
    other.run('counts.yes + 1'),
  ]);
  expect(same.evalue).toBe(reply.evalue);
  expect(stripVTControlCharacters(reply.traceback.join('\n')).split('\n').slice(0, 3)).toEqual([
    "TypeScriptError: Cannot find name 'counts'.",
    '  Another cell declares it: const counts = { yes: 2 };',
    '  Run that cell first, or run all cells above this one (in JupyterLab: Run > Run All Above Selected Cell).',
  ]);
  // If the two wrote at the same moment, a request makes the other one try again.
  await other.ask('history_request', { raw: true, output: false, hist_access_type: 'tail', n: 1 });
  const asked = await kernel.ask('history_request', {
    raw: true,
    output: false,
    hist_access_type: 'tail',
    n: 10,
  });
  const rows: [number, number, string][] = asked.reply.history;
  expect(rows.map(([session, line]) => [session, line]).sort()).toEqual([
    [1, 1],
    [2, 1],
    [3, 1],
  ]);
  await Promise.all([kernel.close(), other.close()]);
});

test('answers tail, range and search requests for earlier sessions', () => {
  session(['"one"', '"two"']);
  session(['"three"']);
  const now = session(['"now"']);
  expect(ask(now, { hist_access_type: 'tail', n: 3 })).toEqual([
    [1, 2, '"two"'],
    [2, 1, '"three"'],
    [3, 1, '"now"'],
  ]);
  expect(ask(now, { hist_access_type: 'range', session: 1, start: 1, stop: 2 })).toEqual([[1, 1, '"one"']]);
  // 0 is this session, and -1 the one before.
  expect(ask(now, { hist_access_type: 'range', session: 0 })).toEqual([[3, 1, '"now"']]);
  expect(ask(now, { hist_access_type: 'range', session: -1 })).toEqual([[2, 1, '"three"']]);
  expect(ask(now, { hist_access_type: 'search', pattern: '"t*"' })).toEqual([
    [1, 2, '"two"'],
    [2, 1, '"three"'],
  ]);
});

test('moves a corrupt history file aside and starts a new one', () => {
  writeFileSync(join(folder, 'history.sqlite'), 'this is no database, and has never been one'.repeat(100));
  const [history, log] = captureLog(() => session(['"fine"']));
  expect(log).toContain('is damaged');
  expect(ask(history, { hist_access_type: 'tail', n: 10 })).toEqual([[1, 1, '"fine"']]);
  expect(readdirSync(folder)).toContain('history.sqlite.damaged');
});

test('warns only once about a database that rejects writes', () => {
  // Another program's tables have our names, so every insert fails.
  const database = new DatabaseSync(join(folder, 'history.sqlite'));
  database.exec('CREATE TABLE sessions (session INTEGER PRIMARY KEY CHECK (false))');
  database.close();
  const [history, log] = captureLog(() => session(['1', '2', '3', '4', '5']));
  expect(ask(history, { hist_access_type: 'tail', n: 1 })).toEqual([[1, 5, '5']]);
  expect(log.match(/history will not be saved/g)).toHaveLength(1);
});

test('keeps the history in memory if no file can be written', () => {
  writeFileSync(join(folder, 'a-file'), '');
  mkdirSync(join(folder, 'history.sqlite'));
  for (const state of [join(folder, 'a-file', 'below'), folder]) {
    const [history, log] = captureLog(() => session(['"kept"'], state));
    expect(ask(history, { hist_access_type: 'tail', n: 1 })).toEqual([[1, 1, '"kept"']]);
    expect(log).toContain('history will not be saved');
  }
});

test('searches earlier sessions before it has recorded a cell', () => {
  session(['"old"']);
  expect(session([]).search('old')).toEqual(['"old"']);
});

/** Locks the history file as another program would. With `excludesReaders`, it cannot even be read. */
function lock(excludesReaders = false): DatabaseSync {
  const holder = new DatabaseSync(join(folder, 'history.sqlite'));
  if (excludesReaders) holder.exec('PRAGMA locking_mode = EXCLUSIVE');
  holder.exec('BEGIN EXCLUSIVE');
  return holder;
}

function readSavedCells(): unknown[] {
  const database = new DatabaseSync(join(folder, 'history.sqlite'));
  const rows = database.prepare('SELECT session, line, source FROM cells ORDER BY id').all();
  database.close();
  return rows.map(Object.values);
}

const listBacklogs = () => readdirSync(folder).filter((name) => name.includes('unsaved'));

test('answers from both the file and the unsaved cells during a lock, and saves them with the next cell', () => {
  session(['"a"', '"b"']);
  const history = session(['"c"']);
  const holder = lock();
  const [, log] = captureLog(() => {
    history.add(2, '"a"');
    history.add(3, '"d"');
  });
  expect(log.match(/will be added to it later/g)).toHaveLength(1);
  const all = [
    [1, 1, '"a"'],
    [1, 2, '"b"'],
    [2, 1, '"c"'],
    [2, 2, '"a"'],
    [2, 3, '"d"'],
  ];
  expect(ask(history, { hist_access_type: 'tail', n: 3 })).toEqual(all.slice(2));
  expect(ask(history, { hist_access_type: 'tail', n: 0 })).toEqual([]);
  expect(ask(history, { hist_access_type: 'range', session: 0, stop: 3 })).toEqual(all.slice(2, 4));
  expect(ask(history, { hist_access_type: 'range', session: -1 })).toEqual(all.slice(0, 2));
  expect(ask(history, { hist_access_type: 'search', pattern: '*', unique: true })).toEqual(all.slice(1));
  expect(history.search('d')).toEqual(['"d"']);
  holder.close();
  history.add(4, '"e"');
  expect(readSavedCells()).toEqual([...all, [2, 4, '"e"']]);
  expect(listBacklogs()).toEqual([]);
});

test('reads earlier sessions from a file that was locked before the start', () => {
  session(['"old"']);
  const holder = lock();
  const [history] = captureLog(() => session(['"new"']));
  const all = [
    [1, 1, '"old"'],
    [2, 1, '"new"'],
  ];
  expect(ask(history, { hist_access_type: 'tail', n: 10 })).toEqual(all);
  holder.close();
  expect(ask(history, { hist_access_type: 'tail', n: 10 })).toEqual(all);
  expect(readSavedCells()).toEqual(all);
});

test('keeps its own cells while the file cannot even be read', () => {
  const holder = lock(true);
  const [history] = captureLog(() => session(['"one"']));
  expect(ask(history, { hist_access_type: 'tail', n: 10 })).toEqual([[1, 1, '"one"']]);
  holder.close();
  history.add(2, '"two"');
  expect(readSavedCells()).toEqual([
    [1, 1, '"one"'],
    [1, 2, '"two"'],
  ]);
});

test('leaves the unsaved cells of a running kernel to that kernel', () => {
  const first = session(['"saved"']);
  const holder = lock();
  captureLog(() => first.add(2, '"waiting"'));
  holder.close();
  session(['"other"']);
  first.add(3, '"last"');
  expect(readSavedCells().filter((row) => String(row).includes('waiting'))).toEqual([[1, 2, '"waiting"']]);
});

test('a kernel that is killed during a lock leaves its cells to the next, which saves its own when it shuts down', async () => {
  const start = () => Client.start({ env: { QUORUMLAB_STATE: folder } });
  const holder = lock();
  const first = await start();
  expect((await first.run('1 + 1')).reply.status).toBe('ok');
  await first.close();
  const second = await start();
  await second.run('2 + 2');
  holder.close();
  const exited = once(second.process, 'exit');
  await second.ask('shutdown_request', { restart: false });
  await exited;
  await second.close();
  expect(readSavedCells()).toEqual([
    [1, 1, '1 + 1'],
    [2, 1, '2 + 2'],
  ]);
  expect(listBacklogs()).toEqual([]);
});
