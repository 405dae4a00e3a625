/** The extension with the real kernel and a stand-in for VS Code's API. The release tier runs it in the real editor. */
// @module-tag isolated
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import * as vscode from 'vscode';
import { socketPath } from '../../src/debugger/vscode-socket-path.js';
import { activate } from '../../vscode/extension.js';
import type { Session } from '../../vscode/session.js';
import { Client } from '../support/kernel-client.js';

const { notebookDocuments } = vi.hoisted(() => ({ notebookDocuments: [] as object[] }));

vi.mock('vscode', () => ({
  NotebookCellKind: { Code: 2 },
  EventEmitter: class {
    listeners: ((message: object) => void)[] = [];
    event = (listener: (message: object) => void) => this.listeners.push(listener);
    fire(message: object) {
      for (const listener of this.listeners) listener(message);
    }
    dispose() {}
  },
  DebugAdapterInlineImplementation: class {
    session: Session;
    constructor(session: Session) {
      this.session = session;
    }
  },
  commands: { registerCommand: vi.fn(), executeCommand: vi.fn() },
  debug: { registerDebugAdapterDescriptorFactory: vi.fn(), startDebugging: vi.fn() },
  window: {},
  workspace: { notebookDocuments, onDidChangeNotebookDocument: vi.fn() },
}));

const ADDRESS = 'vscode-notebook-cell:/course/two%20generals.ipynb#W0sZmlsZQ%3D%3D';
const CODE = 'const half = 2;\nconsole.log(half + 1);';

const notebook = { getCells: (): object[] => [cell] };
const cell = { notebook, index: 0, kind: 2, document: { uri: ADDRESS, getText: () => CODE } };

/** Chooses "Debug TypeScript Cell", and starts the session that the command asks for, as VS Code does. */
async function startSession(): Promise<Session> {
  notebookDocuments.push(notebook);
  activate({ subscriptions: [] } as never);
  const [, debugCell] = vi.mocked(vscode.commands.registerCommand).mock.lastCall!;
  await debugCell(cell);
  const [, configuration] = vi.mocked(vscode.debug.startDebugging).mock.lastCall!;
  const [, factory] = vi.mocked(vscode.debug.registerDebugAdapterDescriptorFactory).mock.lastCall!;
  const adapter = await factory.createDebugAdapterDescriptor({ configuration } as never, undefined);
  return (adapter as unknown as { session: Session }).session;
}

test.skipIf(process.platform === 'win32')(
  'debugging a cell stops at its breakpoint, names the cell, and ends with the cell',
  async () => {
    // A short name, because macOS limits a socket's path to 104 bytes.
    const folder = mkdtempSync(join(tmpdir(), 'q-'));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    vi.stubEnv('TMPDIR', folder);
    const kernel = await Client.start({ cwd: folder, env: { TMPDIR: folder } });
    onTestFinished(() => kernel.close());
    await kernel.runAt(ADDRESS, '1');
    await expect.poll(() => existsSync(socketPath(ADDRESS))).toBe(true);

    const session = await startSession();
    onTestFinished(() => session.dispose());
    const received: object[] = [];
    session.onDidSendMessage((message) => received.push(message));
    const waitFor = (fields: object) =>
      expect.poll(() => received).toContainEqual(expect.objectContaining(fields));
    async function request(command: string, given: object = {}): Promise<void> {
      const message = { type: 'request', seq: received.length, command, arguments: given };
      session.handleMessage(message);
      await waitFor({ command, success: true });
    }

    await request('initialize');
    await request('attach');
    await request('setBreakpoints', { source: { path: ADDRESS }, breakpoints: [{ line: 2 }] });
    await request('configurationDone');
    expect(vi.mocked(vscode.commands.executeCommand).mock.calls).toMatchObject([
      ['notebook.cell.execute', { ranges: [{ start: 0, end: 1 }] }],
    ]);

    const running = kernel.runAt(ADDRESS, CODE);
    await waitFor({ event: 'stopped' });
    await request('stackTrace', { threadId: 1 });
    expect(received.at(-1)).toHaveProperty(
      'body.stackFrames.0',
      expect.objectContaining({ line: 2, source: { name: 'Cell 1', path: ADDRESS } }),
    );
    await request('continue', { threadId: 1 });
    expect((await running).stdout).toBe('3\n');

    const [onChange] = vi.mocked(vscode.workspace.onDidChangeNotebookDocument).mock.lastCall!;
    onChange({ cellChanges: [{ cell, executionSummary: { success: true } }] } as never);
    expect(received.at(-1)).toMatchObject({ event: 'terminated' });
  },
);
