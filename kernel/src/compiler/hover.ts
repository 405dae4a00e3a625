/** Formats help for a name: its documentation, then its type, then the members of a type. */
import type * as Ts from '@tslab/typescript-for-tslab';
import { restoreNames } from './cell-declarations.js';
import { findCalleeAt } from './cell-syntax.js';
import type { Tslab } from './load-tslab.js';
import { shortenPackageUrls } from './patch-tslab-program.js';
import { listMembersAt, type Member } from './type-members.js';

type Info = Ts.QuickInfo | undefined;
type Inspect = (code: string, at: number) => Info;
/** Returns the program of the last request, and the cell's file, in which one generated line precedes the code. */
export type GetInspected = () => {
  readonly program: Ts.Program | undefined;
  readonly path: string | undefined;
};

/** A line with nothing but a name. The compiler would look for a value there, and not for a type. */
const LONE_NAME = /(?<=^|\n)[ \t]*[\w$.]+$/;
const AS_TYPE = ';null as ';

/** Returns text and Markdown help for the name at `at`, or else for the enclosing call. */
export function hoverAt(
  tslab: Tslab,
  inspect: Inspect,
  getInspected: GetInspected,
  code: string,
  at: number,
): Record<string, string> | undefined {
  const describe = (code: string, at: number): Record<string, string> | undefined => {
    const info = getQuickInfo(inspect, code, at);
    const { program, path = '' } = getInspected();
    const file = info && program?.getSourceFile(path);
    if (!program || !file) return formatHover(info);
    // The cursor may be just after the name.
    const start = (file.getLineStarts()[1] ?? 0) + code.slice(0, at).replace(/[\w$]+$/, '').length;
    return formatHover(info, listMembersAt(tslab.ts, program.getTypeChecker(), file, start));
  };
  const line = code.slice(0, at).search(LONE_NAME);
  const named =
    describe(code, at) ??
    (line >= 0 && describe(`${code.slice(0, line)}${AS_TYPE}${code.slice(line)}`, at + AS_TYPE.length));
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

function formatHover(info: Info, members: readonly Member[] = []): Record<string, string> | undefined {
  // Remove the import line that the compiler appends to an alias.
  const type = shortenType(
    restoreNames(shortenPackageUrls(joinParts(info?.displayParts))).replace(
      /^\(alias\) (.*)\nimport [^\n]*$/s,
      '$1',
    ),
  );
  // Unknown names have the type `any`.
  if (!info || type === '' || type === 'any' || type.includes('/*unresolved*/')) return undefined;
  const tags = (info.tags ?? []).map(({ name, text }) => ({ name, text: joinParts(text).trim() }));
  const tagsNamed = (name: string): string[] =>
    tags.filter((tag) => tag.name === name).map(({ text }) => text);
  const others = tags.filter(({ name }) => name !== 'param' && name !== 'example');
  const parameters = tagsNamed('param').map(
    (text) => /^(\S+)(?:\s+-)?\s*(.*)$/s.exec(text)?.slice(1) ?? [text, ''],
  );
  const fields = members.map(({ signature, documentation }) => ({
    code: shortenType(restoreNames(shortenPackageUrls(signature))),
    text: joinParts(documentation).replace(/\s+/g, ' '),
  }));
  const blocks = (...all: string[]): string => all.filter((block) => block !== '').join('\n\n');
  return {
    'text/plain': blocks(
      joinParts(info.documentation),
      parameters.map(([name, meaning]) => `${name}: ${meaning}`).join('\n'),
      ...tagsNamed('example').map((code) => `Example:\n${code}`),
      ...others.map(({ name, text }) => `@${name} ${text}`.trimEnd()),
      type,
      fields.map(({ code, text }) => `${code}${text && `\n  ${text}`}`).join('\n'),
    ),
    'text/markdown': blocks(
      joinParts(info.documentation),
      parameters.map(([name, meaning]) => `- \`${name}\`: ${meaning}`).join('\n'),
      ...tagsNamed('example').map(toCodeBlock),
      ...others.map(({ name, text }) => `*@${name}* ${text}`.trimEnd()),
      toCodeBlock(type),
      fields.map(({ code, text }) => `- \`${code}\`${text && `: ${text}`}`).join('\n'),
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
