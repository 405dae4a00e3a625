/** The part of the wire protocol that the site needs. JupyterLite does not serialize messages. */
export const PROTOCOL_VERSION = '5.3';

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
