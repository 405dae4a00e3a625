/** `npm start` with the real JupyterLab, in a temporary clone and home directory. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { listFiles } from '../../scripts/lib/build-stamp.mjs';
import { places as ours, resolvePaths } from '../../scripts/lib/paths.mjs';
import { updateFolder } from '../../src/updates/update-folder.node.js';
import { folderWith } from '../support/temp-folder.js';
import { WINDOWS_CODE_PAGE } from '../support/windows-code-page.js';
import { code } from '../updates/sample-notebooks.js';

const moduleOf = (name: string) =>
  JSON.stringify(pathToFileURL(join(ours.root, 'scripts', 'lib', name)).href);

/** A user's own server configuration in ~/.jupyter. */
const configuration = `
c.ServerApp.certfile = '/not/there.pem'
c.ServerApp.ip = '0.0.0.0'
c.ServerApp.port = 9
c.ServerApp.root_dir = '/'
c.ServerApp.base_url = '/mine/'
c.IdentityProvider.token = ''
c.PasswordIdentityProvider.hashed_password = 'argon2:x'
`;

/** As on /mnt/c in WSL, on exFAT and on CIFS shares: every file in the clone has mode 777. */
const NO_PERMISSIONS = `
import os
real_stat, clone = os.stat, os.getcwd()
def stat(path, **options):
    found = real_stat(path, **options)
    if not str(path).startswith(clone):
        return found
    fields, named_fields = found.__reduce__()[1]
    return os.stat_result((found.st_mode | 0o777, *fields[1:]), named_fields)
os.stat = stat
`;

/** Starts the server after running `fault`, which is Python code. */
function startServer(fault: string, python = ours.python) {
  expect(existsSync(ours.python), 'npm test sets .venv up before it runs this test').toBe(true);
  const home = join(folderWith({ 'Zoë 𠮷田/jupyter_server_config.py': configuration }), 'Zoë 𠮷田');
  const readScript = (name: string) => readFileSync(join(ours.root, 'jupyterlab', name), 'utf8');
  const places = resolvePaths(
    folderWith({
      'jupyterlab/lab.py': `${fault}\n${readScript('lab.py')}`,
      'jupyterlab/safe_files.py': readScript('safe_files.py'),
      'jupyterlab/trust_copies.py': readScript('trust_copies.py'),
      'notebooks/README.md': '[Start](start.ipynb)',
      'work/0-one-sitting.ipynb': '{}',
    }),
  );
  const program = `
    import { environment } from ${moduleOf('child-environment.mjs')};
    import { start } from ${moduleOf('start-jupyterlab.mjs')};
    const tools = { ...${JSON.stringify({ python, places })}, env: environment() };
    process.exitCode = await start(tools, { browser: false, port: undefined });`;
  const env = {
    ...process.env,
    HOME: home,
    USERPROFILE: home,
    JUPYTER_RUNTIME_DIR: undefined,
    JUPYTER_CONFIG_DIR: home,
    JUPYTER_CONFIG_PATH: home,
    JUPYTER_TOKEN: 'known',
  };
  const server = spawn(process.execPath, ['--input-type=module', '-e', program], { env, cwd: places.root });
  const exitCode = once(server, 'close').then(([code]) => code);
  onTestFinished(async () => {
    server.kill();
    await exitCode;
  });
  const output: string[] = [];
  /** Undefined if the server ends without printing one. */
  const address = new Promise<URL | undefined>((resolve) => {
    const lines = createInterface(server.stderr);
    lines.on('line', (line) => {
      output.push(line);
      if (line.startsWith('Open ')) resolve(new URL(line.slice('Open '.length)));
    });
    lines.on('close', () => resolve(undefined));
  });
  const readLog = () => readFileSync(join(places.logs, 'jupyterlab.log'), 'utf8');
  return { server, places, home, output, address, exitCode, readLog };
}

/** Starts the server as `startServer` does, and waits until it listens. */
async function connect(fault: string) {
  const started = startServer(fault);
  const address = await started.address;
  if (!address) throw new Error(`JupyterLab has not started:\n${started.output.join('\n')}`);
  const request = (path: string, init = {}) =>
    fetch(`${address.origin}${path}?${address.searchParams}`, init);
  return { ...started, address, request };
}

test("JupyterLab starts on a file system without POSIX permissions, ignores the user's configuration, and keeps its secrets outside the clone", async () => {
  const { server, places, home, exitCode, readLog, address, request } = await connect(NO_PERMISSIONS);
  expect(address.href).toMatch(
    /^http:\/\/127\.0\.0\.1:\d+\/lab\/tree\/work\/0-one-sitting\.ipynb\?token=\w{20}/,
  );
  const put = (path: string, body: unknown) => request(path, { method: 'PUT', body: JSON.stringify(body) });

  expect((await fetch(`${address.origin}/api/contents`)).status).toBe(403);
  expect(await (await request('/api/contents/notebooks')).json()).toMatchObject({ type: 'directory' });

  const layout = { data: {}, metadata: { id: 'default' } };
  expect((await put('/lab/api/workspaces/default', layout)).status).toBe(204);
  expect(readdirSync(join(places.jupyterState, 'lab', 'workspaces'))).toHaveLength(1);

  // Saving a notebook signs it.
  const content = { nbformat: 4, nbformat_minor: 5, metadata: {}, cells: [] };
  expect((await put('/api/contents/new.ipynb', { type: 'notebook', content })).status, readLog()).toBe(201);
  const token = address.searchParams.get('token')!;
  const listSecrets = (folder: string) =>
    listFiles(folder).filter((file) => /_secret$/.test(file) || readFileSync(file, 'utf8').includes(token));
  expect(listSecrets(places.root)).toEqual([]);
  expect(listSecrets(home).join()).toMatch(/jpserver-.*jupyter_cookie_secret.*notebook_secret/);
  expect(readLog()).toContain('is running at');

  server.kill('SIGINT');
  expect(await exitCode).toBe(0);
});

test("a notebook can be saved and opened, and a new copy is trusted, if the home folder's name is not ASCII and Python's default encoding is not UTF-8", async () => {
  const { places, request, readLog } = await connect(WINDOWS_CODE_PAGE);
  const cells = [{ cell_type: 'markdown', id: 'name', metadata: {}, source: 'Łucja ✓' }];
  const content = { nbformat: 4, nbformat_minor: 5, metadata: {}, cells };
  const body = JSON.stringify({ type: 'notebook', content });
  expect((await request('/api/contents/new.ipynb', { method: 'PUT', body })).status, readLog()).toBe(201);
  expect(await (await request('/api/contents/new.ipynb')).json()).toMatchObject({ content });

  const original = { ...content, cells: [...cells, code('game', 'play()')] };
  writeFileSync(join(places.root, 'notebooks', 'start.ipynb'), JSON.stringify(original));
  await updateFolder(join(places.root, 'notebooks'), join(places.root, 'work'), {}, () => {});
  expect(await (await request('/api/contents/work/start.ipynb')).json(), readLog()).toMatchObject({
    content: { cells: [{}, { metadata: { trusted: true } }] },
  });
});

test('the export menu omits formats that need other programs, are disabled or do not load, and keeps those of other packages', async () => {
  const packages = folderWith({
    'extra-1.dist-info/METADATA': 'Name: extra\nVersion: 1\n',
    // nbconvert has its own webhtml from 7.18 on.
    'extra-1.dist-info/entry_points.txt': `[nbconvert.exporters]
webhtml = nbconvert.exporters:WebPDFExporter
missing = not_installed:Exporter
crashing = crashing:Exporter
disabled = extra:Disabled
extra = extra:Exporter`,
    'crashing.py': 'raise OSError("no such library")',
    'extra.py':
      'from nbconvert import NotebookExporter as Exporter\nclass Disabled(Exporter): enabled = False',
  });
  const { request, readLog } = await connect(`import sys\nsys.path.append(${JSON.stringify(packages)})`);
  const response = await request('/api/nbconvert');
  expect(response.status, readLog()).toBe(200);
  const neverShownByJupyterLab = ['custom', 'notebook', 'python'];
  expect(
    Object.keys((await response.json()) as object).filter((name) => !neverShownByJupyterLab.includes(name)),
  ).toEqual(['pdf', 'PDF of my answers', 'word', 'html', 'markdown', 'slides', 'extra', 'script']);
  await expect.poll(readLog).toMatch(/omits crashing.*no such library[\s\S]*omits missing.*not_installed/);
  expect(readLog()).not.toContain('omits disabled');
});

test.each([
  ['a native module does not load', 'import sys\nsys.modules["zmq"] = None', /ModuleNotFoundError: .*zmq/, 1],
  ['JupyterLab exits without a traceback', 'import sys\nprint("No licence")\nsys.exit(3)', /No licence/, 3],
  [
    'JupyterLab exits early with code 0',
    'import sys\nprint("Nothing to do")\nsys.exit(0)',
    /Nothing to do/,
    1,
  ],
  ['native code crashes', 'import os\nos.abort()', /Fatal Python error: Aborted[\s\S]*lab\.py/, 134],
])('npm start prints and logs the cause of the failure if %s', async (_, fault, cause, code) => {
  const { output, exitCode, readLog } = startServer(fault);
  expect(await exitCode).toBe(code);
  expect(output.join('\n')).toMatch(/JupyterLab failed to start .*\.setup.logs.jupyterlab\.log/);
  expect(output.join('\n')).toMatch(cause);
  expect(output.join('\n')).toContain('delete the folder .venv');
  expect(readLog()).toMatch(cause);
});

/** A server with a child that holds its output open for as long as `npm start` runs. */
const LEAVE_KERNEL = `
import subprocess, sys, time
subprocess.Popen([sys.executable, "-c", "import sys; sys.stdin.read()"])
print("Kernel started", flush=True)`;

test.runIf(process.platform !== 'win32')(
  'Ctrl-C ends npm start even if a kernel outlives JupyterLab',
  async () => {
    const { server, exitCode, readLog } = startServer(`${LEAVE_KERNEL}\ntime.sleep(3600)`);
    await expect.poll(readLog).toContain('Kernel started');
    server.kill('SIGINT');
    expect(await exitCode).toBe(0);
  },
);

test('npm start reports a crash with its last output even if a kernel outlives JupyterLab', async () => {
  const { output, exitCode } = startServer(`${LEAVE_KERNEL}\nsys.exit(3)`);
  expect(await exitCode).toBe(3);
  expect(output.at(-1)).toContain('Kernel started');
});

test('reports a port that is in use, and suggests --port', async () => {
  const occupyPort = `
import socket, sys
taken = socket.create_server(("127.0.0.1", 0))
sys.argv += [f"--ServerApp.port={taken.getsockname()[1]}", "--ServerApp.port_retries=0"]`;
  const { output, exitCode } = startServer(occupyPort);
  expect(await exitCode).toBe(1);
  expect(output.join('\n')).toMatch(/port is in use.*--port N/);
});

test('npm start prints the cause of the failure if Python cannot be started', async () => {
  const { output, exitCode } = startServer('', join(folderWith({}), 'python'));
  expect(await exitCode).toBe(1);
  expect(output.join('\n')).toMatch(/Python could not be started: .*ENOENT/);
});
