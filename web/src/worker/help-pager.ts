/** `name?`: what the compiler in the other worker knows of a name. */
import { parseHelpQuery } from '../../../kernel/src/magics/help-query.js';
import { inspectName } from './type-check-client.js';

type Content = Record<string, unknown>;

/** The reply to a cell that asks about a name; undefined for all others. */
export async function answerHelpRequest(code: unknown): Promise<Content | undefined> {
  const name = parseHelpQuery(String(code));
  if (name === undefined) return undefined;
  const data = (await inspectName(name)) ?? { 'text/plain': `Nothing is known about ${name}.` };
  const payload = [{ source: 'page', data, start: 0 }];
  return { status: 'ok', execution_count: null, payload, user_expressions: {} };
}
