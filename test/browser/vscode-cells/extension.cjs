// Stands in for Microsoft's Jupyter extension, which only its marketplace has: gives each cell and its address to the test's kernel.
const { request } = require('node:http');
const { text } = require('node:stream/consumers');
const vscode = require('vscode');

exports.activate = async () => {
  const controller = vscode.notebooks.createNotebookController(
    'test',
    'jupyter-notebook',
    'Kernel of the test',
  );
  controller.executeHandler = async (cells) => {
    for (const cell of cells) {
      const execution = controller.createNotebookCellExecution(cell);
      execution.start(Date.now());
      const { document } = cell;
      const body = JSON.stringify([document.uri.toString(), document.getText()]);
      await text(
        await new Promise((answered) =>
          request({ socketPath: process.env.CELLS, method: 'POST' }, answered).end(body),
        ),
      );
      execution.end(true, Date.now());
    }
  };
  const notebook = await vscode.workspace.openNotebookDocument(vscode.Uri.file(String(process.env.NOTEBOOK)));
  const notebookEditor = await vscode.window.showNotebookDocument(notebook);
  await vscode.commands.executeCommand('notebook.selectKernel', {
    notebookEditor,
    id: 'test',
    extension: 'test.cells',
  });
  vscode.window.setStatusBarMessage('The notebook is ready');
};
