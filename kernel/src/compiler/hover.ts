/** Formats help for a name: its documentation, then its type. */
import type * as Ts from '@tslab/typescript-for-tslab';
import { restoreNames } from './cell-declarations.js';
import { findCalleeAt } from './cell-syntax.js';
import type { Tslab } from './load-tslab.js';
import { shortenPackageUrls } from './patch-tslab-program.js';

type Info = Ts.QuickInfo | undefined;
type Inspect = (code: string, at: number) => Info;

/** Returns text and Markdown help for the name at `at`, or else for the enclosing call. */
export function hoverAt(
  tslab: Tslab,
  inspect: Inspect,
  code: string,
  at: number,
): Record<string, string> | undefined {
  const named = formatHover(getQuickInfo(inspect, code, at));
  if (named) return named;
  const called = findCalleeAt(tslab, code, at);
  return called === undefined ? undefined : formatHover(getQuickInfo(inspect, code, called));
}

function getQuickInfo(inspect: Inspect, code: string, at: number): Info {
  const info = inspect(code, at);
  const called = /^[\w$]*(?=\s*\()/.exec(code.slice(at))?.[0];
  if (!info || joinParts(info.documentation) !== '' || called === undefined) return info;
  // For a call, the compiler returns only the signature's comment. Inspect the bare name to get the value's own.
  const value = inspect(code.slice(0, at + called.length), at);
  return { ...info, documentation: value?.documentation ?? [], tags: value?.tags ?? info.tags ?? [] };
}

function formatHover(info: Info): Record<string, string> | undefined {
  // Remove the import line that the compiler appends to an alias.
  const type = shortenType(
    restoreNames(shortenPackageUrls(joinParts(info?.displayParts))).replace(
      /^\(alias\) (.*)\nimport [^\n]*$/s,
      '$1',
    ),
  );
  // Unknown names have the type `any`.
  if (!info || type === '' || type === 'any') return undefined;
  const tags = (info.tags ?? []).map(({ name, text }) => ({ name, text: joinParts(text).trim() }));
  const tagsNamed = (name: string): string[] =>
    tags.filter((tag) => tag.name === name).map(({ text }) => text);
  const others = tags.filter(({ name }) => name !== 'param' && name !== 'example');
  const parameters = tagsNamed('param').map(
    (text) => /^(\S+)(?:\s+-)?\s*(.*)$/s.exec(text)?.slice(1) ?? [text, ''],
  );
  const blocks = (...all: string[]): string => all.filter((block) => block !== '').join('\n\n');
  return {
    'text/plain': blocks(
      joinParts(info.documentation),
      parameters.map(([name, meaning]) => `${name}: ${meaning}`).join('\n'),
      ...tagsNamed('example').map((code) => `Example:\n${code}`),
      ...others.map(({ name, text }) => `@${name} ${text}`.trimEnd()),
      type,
    ),
    'text/markdown': blocks(
      joinParts(info.documentation),
      parameters.map(([name, meaning]) => `- \`${name}\`: ${meaning}`).join('\n'),
      ...tagsNamed('example').map(toCodeBlock),
      ...others.map(({ name, text }) => `*@${name}* ${text}`.trimEnd()),
      toCodeBlock(type),
    ),
  };
}

/** In longer types, the innermost object types are elided. */
const MAX_TYPE_LENGTH = 160;
const INNERMOST = /\{[^{}]*\}/g;

function shortenType(type: string): string {
  let short = type;
  while (short.length > MAX_TYPE_LENGTH && short.search(INNERMOST) >= 0) {
    short = short.replace(INNERMOST, '…').replace(/\s+/g, ' ');
  }
  return short;
}

function joinParts(parts: readonly Ts.SymbolDisplayPart[] | undefined): string {
  return (parts ?? [])
    .map(({ text }) => text)
    .join('')
    .replace(LINK, formatLink);
}

/** Matches `{@link name}`, `{@link name text}` and `{@link name | text}`, where the name may be a URL. */
const LINK = /\{@link(?:code|plain)? +([^\s|}]+) *\|? *([^}]*?) *\}/g;

function formatLink(_: string, target: string, text: string): string {
  if (/^https?:/.test(target)) return text ? `[${text}](${target})` : target;
  return text || target;
}

function toCodeBlock(code: string): string {
  // Most examples are already fenced.
  if (/^ *(```|~~~)/m.test(code)) return code;
  return `\`\`\`typescript\n${code}\n\`\`\``;
}
