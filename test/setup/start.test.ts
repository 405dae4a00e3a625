import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { chooseStartPath } from '../../scripts/lib/last-notebook.mjs';
import { resolvePaths } from '../../scripts/lib/paths.mjs';
import {
  createLogFilter,
  jupyterArguments,
  waitUntilListening,
} from '../../scripts/lib/start-jupyterlab.mjs';
import { redirectTabs } from '../../scripts/lib/student-copies.mjs';

test('Jupyter listens only on loopback and the requested port, with no token on its command line', () => {
  const args = jupyterArguments(resolvePaths('/some where/quorumlab'), { browser: false, port: 8899 });
  expect(args).toContain('--ServerApp.ip=127.0.0.1');
  expect(args).toContain('--ServerApp.port=8899');
  expect(args).toContain('--ServerApp.port_retries=0');
  expect(args).toContain('--no-browser');
  expect(args.join(' ')).not.toMatch(/token|password/i);
});

test('JupyterLab opens the notebook copies in work/ by default, and the originals in notebooks/ with --originals', () => {
  const list = (originals: boolean) =>
    jupyterArguments(resolvePaths('/clone'), { browser: true, port: undefined, originals });
  expect(list(false)).toContain('--LabApp.default_url=/lab/tree/work/0-one-sitting.ipynb');
  expect(list(true)).toContain('--LabApp.default_url=/lab/tree/notebooks/0-one-sitting.ipynb');
});

const formatLayout = (current: string, ...opened: string[]): string =>
  JSON.stringify({
    data: {
      'layout-restorer:data': { main: { current } },
      'docmanager:recents': { opened: opened.map((path) => ({ path })) },
    },
  });
const [LECTURE, COMMIT, ORIGINAL] = ['work/0-one-sitting.ipynb', 'work/03b.ipynb', 'notebooks/04.ipynb'];

test.each([
  ['the lecture at the first start', [], LECTURE],
  ['the notebook that was in front', [formatLayout(`notebook:${COMMIT}`, LECTURE, COMMIT)], COMMIT],
  [
    'the last opened notebook if none was in front',
    [formatLayout('terminal:1', 'work', COMMIT, LECTURE)],
    COMMIT,
  ],
  [
    'the notebook of the latest browser tab',
    [LECTURE, COMMIT].map((path) => formatLayout(`notebook:${path}`)),
    COMMIT,
  ],
  ['no original', [formatLayout(`notebook:${ORIGINAL}`, ORIGINAL, COMMIT)], COMMIT],
  ['the folder if the notebook is gone', [formatLayout('notebook:work/gone.ipynb')], 'work'],
  ['a notebook despite a damaged layout', [formatLayout(`notebook:${COMMIT}`), '{'], COMMIT],
])('npm start opens %s', (_, layouts, expected) => {
  const places = resolvePaths(mkdtempSync(join(tmpdir(), 'quorumlab-start-')));
  onTestFinished(() => rmSync(places.root, { recursive: true }));
  const write = (path: string, content: string, time: number): void => {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
    utimesSync(path, time, time);
  };
  // An update has written the lecture last.
  for (const [time, path] of [COMMIT, ORIGINAL, LECTURE].entries())
    write(join(places.root, path), '{}', time);
  for (const [time, layout] of layouts.entries())
    write(join(places.jupyterState, 'lab', 'workspaces', `${time}.jupyterlab-workspace`), layout, time);
  expect(chooseStartPath(places)).toBe(expected);
});

test("a notebook's name is escaped in the URL", () => {
  const places = { ...resolvePaths('/clone'), startNotebook: 'work/Zoë #2.ipynb' };
  expect(jupyterArguments(places, { browser: true, port: undefined })).toContain(
    '--LabApp.default_url=/lab/tree/work/Zo%C3%AB%20%232.ipynb',
  );
});

test('redirectTabs() points the saved JupyterLab tabs and file browser from notebooks/ to the copies in work/', async () => {
  const createLayout = (folder: string) => ({
    'file-browser-filebrowser:cwd': { path: folder },
    [`notebook:${folder}/04.ipynb`]: { data: { path: `${folder}/04.ipynb`, factory: 'Notebook' } },
    'editor:course/notebooks/a.ts': { data: { path: 'course/notebooks/a.ts' } },
  });
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-tabs-'));
  const file = join(folder, 'default-37a8.jupyterlab-workspace');
  writeFileSync(file, JSON.stringify(createLayout('notebooks')));
  await redirectTabs(folder);
  expect(JSON.parse(readFileSync(file, 'utf8'))).toEqual(createLayout('work'));
  rmSync(folder, { recursive: true });
});

test('the log filter prints the server URL once, after any startup warnings, and hides routine log lines', () => {
  const printed: string[] = [];
  const feedLine = createLogFilter(false, (text) => printed.push(...text.split('\n')));
  feedLine('[I 2026-01-01 10:00:00.000 ServerApp] jupyterlab | extension was successfully loaded.');
  feedLine('[W 2026-01-01 10:00:00.000 ServerApp] something odd');
  feedLine('    and its second line');
  feedLine('[I 2026-01-01 10:00:01.000 ServerApp] Jupyter Server 2.21.1 is running at:');
  feedLine(
    '[I 2026-01-01 10:00:01.000 ServerApp] http://127.0.0.1:8899/lab/tree/notebooks/00.ipynb?token=abc',
  );
  feedLine(
    '[I 2026-01-01 10:00:01.000 ServerApp]     http://127.0.0.1:8899/lab/tree/notebooks/00.ipynb?token=abc',
  );
  feedLine('[C 2026-01-01 10:00:01.000 ServerApp] ');
  feedLine('    To access the server, open this file in a browser:');
  feedLine('        http://127.0.0.1:8899/lab/tree/notebooks/00.ipynb?token=abc');
  expect(printed.filter((line) => line.includes('token='))).toEqual([
    'Open http://127.0.0.1:8899/lab/tree/notebooks/00.ipynb?token=abc',
  ]);
  expect(printed.at(-1)).toMatch(/^Open /);
  feedLine('[W 2026-01-01 10:00:09.000 ServerApp] Notebook is not trusted');
  expect(printed.at(-1)).toMatch(/^Open /);
  feedLine('[E 2026-01-01 10:00:09.000 ServerApp] Uncaught exception');
  expect(printed.at(-1)).toContain('Uncaught exception');
  expect(printed[0]).toContain('something odd');
  expect(printed[1]).toContain('its second line');
  expect(printed.join('\n')).not.toContain('successfully loaded');
});

test('waitUntilListening() waits for a server that prints its URL before listening, and gives up if the server has exited', async () => {
  // The port is below the ephemeral range, so the system gives it to no other test while it is closed.
  const program = `
    const server = require('node:http').createServer((_, answer) => answer.end('here'));
    let port = 20000;
    server.on('error', () => server.listen(++port, '127.0.0.1'));
    server.listen(port, '127.0.0.1', () => {
      server.close(() => {
        server.removeAllListeners('error');
        console.log('http://127.0.0.1:' + port + '/');
        setTimeout(() => server.listen(port, '127.0.0.1'), 300);
      });
    });`;
  const server = spawn(process.execPath, ['-e', program]);
  const [address] = await once(server.stdout.setEncoding('utf8'), 'data');
  expect(await waitUntilListening(address, server)).toBe(true);
  expect(await (await fetch(address)).text()).toBe('here');
  server.kill();
  await once(server, 'exit');
  expect(await waitUntilListening(address, server)).toBe(false);
});
