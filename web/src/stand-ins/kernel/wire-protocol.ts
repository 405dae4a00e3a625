/** Of Jupyter's wire protocol, what a page needs: JupyterLite has no wire. */
export const PROTOCOL_VERSION = '5.3';

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
