/** Implements `name?` by asking the compiler's worker. */
import { parseHelpQuery } from '../../../kernel/src/magics/help-query.js';
import { inspectName, requestMainCalls } from './type-check-client.js';

type Content = Record<string, unknown>;

/** Returns the reply to a help request, or undefined for any other cell. */
export async function answerHelpRequest(code: unknown): Promise<Content | undefined> {
  const name = parseHelpQuery(String(code));
  if (name === undefined) return undefined;
  const data = (await inspectName(name)) ?? {
    'text/plain': [
      `No help found for ${name}. Check the spelling, or run the cell that declares it.`,
      ...(await requestMainCalls()),
    ].join('\n'),
  };
  const payload = [{ source: 'page', data, start: 0 }];
  return { status: 'ok', execution_count: null, payload, user_expressions: {} };
}
