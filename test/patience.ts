/**
 * The timeout, in ms, for anything a test waits for. It only ends hangs, so it is generous even for a busy machine. Set
 * PATIENCE=20 (in seconds) to fail sooner while debugging.
 */
export const PATIENCE = 1000 * Number(process.env.PATIENCE ?? 600);
