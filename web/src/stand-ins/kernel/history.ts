/** JupyterLite's console keeps a history itself. */
export class History {
  add(): void {}
  reply(): Record<string, unknown> {
    return { status: 'ok', history: [] };
  }
}
