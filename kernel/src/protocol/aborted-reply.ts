/** The reply to a cell that is skipped. With a count or an error, JupyterLab would show it as run, or its section as failed. */
export const ABORTED_REPLY = { status: 'aborted', execution_count: null } as const;
