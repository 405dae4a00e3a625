/**
 * Relays debug messages between VS Code, which identifies a cell by its URI, and the kernel, which uses a hash of its
 * text.
 */
import { existsSync } from 'node:fs';
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import * as vscode from 'vscode';
import { send } from '../src/debugger/vscode-socket.js';

/** The fields of a Debug Adapter Protocol message that we read. */
interface Message {
  readonly command?: string;
  readonly request_seq?: number;
  readonly arguments?: { readonly source?: { readonly path?: string } };
  readonly body?: { readonly sourcePath?: string };
}

export class Session implements vscode.DebugAdapter {
  readonly #toEditor = new vscode.EventEmitter<vscode.DebugProtocolMessage>();
  readonly onDidSendMessage = this.#toEditor.event;
  readonly #cell: vscode.NotebookCell;
  readonly #kernel: Socket;
  /** The cell being debugged comes first, so that it wins among cells with the same text. */
  readonly #cells: { readonly cell: vscode.NotebookCell; path?: string | undefined }[];
  #watching: vscode.Disposable | undefined;

  constructor(cell: vscode.NotebookCell, kernel: Socket) {
    this.#cell = cell;
    this.#kernel = kernel;
    const code = cell.notebook.getCells().filter(({ kind }) => kind === vscode.NotebookCellKind.Code);
    this.#cells = [...new Set([cell, ...code])].map((one) => ({ cell: one }));
    createInterface(kernel)
      .on('line', (line) => this.#receive(line))
      .on('error', () => {});
    kernel.on('error', () => {}).on('close', () => this.#end());
    // These are answered before VS Code's first request. VS Code always sends cells with \n line endings.
    for (const [seq, one] of this.#cells.entries()) {
      const text = one.cell.document.getText().replaceAll('\r\n', '\n');
      send(kernel, { type: 'request', seq, command: 'dumpCell', arguments: { code: text } });
    }
  }

  handleMessage(message: Message): void {
    const address = message.arguments?.source?.path;
    const path = this.#cells.find(({ cell }) => cell.document.uri.toString() === address)?.path;
    send(
      this.#kernel,
      path ? { ...message, arguments: { ...message.arguments, source: { path } } } : message,
    );
  }

  dispose(): void {
    this.#watching?.dispose();
    this.#toEditor.dispose();
    this.#kernel.destroy();
  }

  #receive(line: string): void {
    const message: Message = JSON.parse(line, (key, value) =>
      key === 'source' ? this.#toEditorSource(value) : value,
    );
    const dumped = message.command === 'dumpCell' && this.#cells[message.request_seq as number];
    if (dumped) dumped.path = message.body?.sourcePath;
    else this.#toEditor.fire(message);
    // Now all breakpoints are set.
    if (message.command === 'configurationDone') this.#run();
  }

  #toEditorSource(source: { readonly name?: string; readonly path: string }): object {
    const cell = this.#cells.find(({ path }) => path === source.path)?.cell;
    if (cell) return { name: `Cell ${cell.index + 1}`, path: cell.document.uri.toString() };
    // The cell was edited after it ran. A source reference makes VS Code ask the kernel for the old text.
    return source.name && !existsSync(source.path) ? { ...source, sourceReference: 1 } : source;
  }

  #run(): void {
    const cell = this.#cell;
    this.#watching = vscode.workspace.onDidChangeNotebookDocument(({ cellChanges }) => {
      if (cellChanges.some((one) => one.cell === cell && one.executionSummary?.success !== undefined))
        this.#end();
    });
    void vscode.commands.executeCommand('notebook.cell.execute', {
      ranges: [{ start: cell.index, end: cell.index + 1 }],
      document: cell.notebook.uri,
    });
  }

  #end(): void {
    this.#watching?.dispose();
    this.#toEditor.fire({ type: 'event', seq: 0, event: 'terminated' });
  }
}
