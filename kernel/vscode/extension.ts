/** "Debug TypeScript Cell": runs a cell as usual, with VS Code's debugger attached to the kernel until the cell has ended. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import * as vscode from 'vscode';
import { socketPath } from '../src/debugger/vscode-socket-path.js';
import { Session } from './session.js';

export function activate({ subscriptions }: vscode.ExtensionContext): void {
  subscriptions.push(
    vscode.commands.registerCommand('quorumlab.debugCell', debugCell),
    vscode.debug.registerDebugAdapterDescriptorFactory('quorumlab', {
      async createDebugAdapterDescriptor({ configuration }) {
        const cell = vscode.workspace.notebookDocuments
          .flatMap((notebook) => notebook.getCells())
          .find(({ document }) => document.uri.toString() === configuration.cell);
        if (!cell) throw new Error(NO_CELL);
        return new vscode.DebugAdapterInlineImplementation(new Session(cell, await connectToKernel(cell)));
      },
    }),
  );
}

const NO_CELL = 'Select a TypeScript cell with some code, and choose "Debug TypeScript Cell".';

/** @param given the cell whose menu was used; undefined from the command palette */
async function debugCell(given?: vscode.NotebookCell): Promise<void> {
  const editor = vscode.window.activeNotebookEditor;
  const cell = given?.document ? given : editor?.notebook.getCells(editor.selection)[0];
  if (cell?.kind !== vscode.NotebookCellKind.Code || cell.document.getText().trim() === '') {
    void vscode.window.showErrorMessage(NO_CELL);
    return;
  }
  await vscode.debug.startDebugging(
    undefined,
    { type: 'quorumlab', request: 'attach', name: 'TypeScript cell', cell: cell.document.uri.toString() },
    { suppressSaveBeforeStart: true },
  );
}

async function connectToKernel({ document }: vscode.NotebookCell): Promise<Socket> {
  const socket = connect(socketPath(document.uri.toString()));
  try {
    await once(socket, 'connect');
    return socket;
  } catch (cause) {
    throw new Error(
      'Cannot connect to the TypeScript kernel of this notebook. Make sure that it runs on this machine, run any cell, and try again.',
      { cause },
    );
  }
}
