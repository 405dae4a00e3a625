/*
 * The message of a check is plain text, so that gradebooks and caches can store it. Its first line is prose. The items
 * of a list may follow, each on a line that starts with a bullet. Any further lines are shown verbatim.
 */

const BULLET = '• ';

interface MessageParts {
  readonly headline: string;
  /** Without their bullets. */
  readonly items: readonly string[];
  readonly verbatim: readonly string[];
}

/** Formats a message that has each item on its own line. */
export const formatItems = (headline: string, items: readonly string[]): string =>
  [headline, ...items.map((item) => BULLET + item)].join('\n');

export function splitMessage(message: string): MessageParts {
  const [headline = '', ...lines] = message.split('\n');
  const end = lines.findIndex((line) => !line.startsWith(BULLET));
  const items = (end < 0 ? lines : lines.slice(0, end)).map((line) => line.slice(BULLET.length));
  return { headline, items, verbatim: lines.slice(items.length) };
}

/** Adds sentences to a message's first line. At its end, they would seem to belong to its last item or verbatim line. */
export function extendHeadline(message: string, ...sentences: readonly string[]): string {
  const [headline, ...lines] = message.split('\n');
  return [[headline, ...sentences].join(' '), ...lines].join('\n');
}
