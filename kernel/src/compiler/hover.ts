/** What the compiler knows of a name, to be read: first what its comment says, and then its type. */
import type * as Ts from '@tslab/typescript-for-tslab';
import { restoreNames } from './cell-declarations.js';
import { findCalleeAt } from './cell-syntax.js';
import type { Tslab } from './load-tslab.js';
import { shortenPackageUrls } from './watch-program.js';

type Info = Ts.QuickInfo | undefined;
type Inspect = (code: string, at: number) => Info;

/** As text and as Markdown, what is known of the name at `at`, or else of the function whose call that is in. */
export function hoverAt(
  tslab: Tslab,
  inspect: Inspect,
  code: string,
  at: number,
): Record<string, string> | undefined {
  const named = hoverOf(infoAt(inspect, code, at));
  if (named) return named;
  const called = findCalleeAt(tslab, code, at);
  return called === undefined ? undefined : hoverOf(infoAt(inspect, code, called));
}

/** What is known of the name at `at`; `inspect` asks the compiler. */
function infoAt(inspect: Inspect, code: string, at: number): Info {
  const info = inspect(code, at);
  const called = /^[\w$]*(?=\s*\()/.exec(code.slice(at))?.[0];
  if (!info || joined(info.documentation) !== '' || called === undefined) return info;
  // Of what is called the compiler tells the comment of its signature. Its own is told where it is not called.
  const value = inspect(code.slice(0, at + called.length), at);
  return { ...info, documentation: value?.documentation ?? [], tags: value?.tags ?? info.tags ?? [] };
}

/** Undefined where nothing is known. */
function hoverOf(info: Info): Record<string, string> | undefined {
  // Of what is imported, the compiler adds the import.
  const type = shortened(
    restoreNames(shortenPackageUrls(joined(info?.displayParts))).replace(
      /^\(alias\) (.*)\nimport [^\n]*$/s,
      '$1',
    ),
  );
  // What the compiler says of a name that it does not know.
  if (!info || type === '' || type === 'any') return undefined;
  const tags = (info.tags ?? []).map(({ name, text }) => ({ name, text: joined(text).trim() }));
  const of = (name: string): string[] => tags.filter((tag) => tag.name === name).map(({ text }) => text);
  const others = tags.filter(({ name }) => name !== 'param' && name !== 'example');
  const parameters = of('param').map((text) => /^(\S+)(?:\s+-)?\s*(.*)$/s.exec(text)?.slice(1) ?? [text, '']);
  const blocks = (...all: string[]): string => all.filter((block) => block !== '').join('\n\n');
  return {
    'text/plain': blocks(
      joined(info.documentation),
      parameters.map(([name, meaning]) => `${name}: ${meaning}`).join('\n'),
      ...of('example').map((code) => `Example:\n${code}`),
      ...others.map(({ name, text }) => `@${name} ${text}`.trimEnd()),
      type,
    ),
    'text/markdown': blocks(
      joined(info.documentation),
      parameters.map(([name, meaning]) => `- \`${name}\`: ${meaning}`).join('\n'),
      ...of('example').map(fenced),
      ...others.map(({ name, text }) => `*@${name}* ${text}`.trimEnd()),
      fenced(type),
    ),
  };
}

/** How long a type may be before what is innermost in it is left out. */
const LONG = 160;
const INNERMOST = /\{[^{}]*\}/g;

function shortened(type: string): string {
  let short = type;
  while (short.length > LONG && short.search(INNERMOST) >= 0) {
    short = short.replace(INNERMOST, '…').replace(/\s+/g, ' ');
  }
  return short;
}

function joined(parts: readonly Ts.SymbolDisplayPart[] | undefined): string {
  return (parts ?? [])
    .map(({ text }) => text)
    .join('')
    .replace(LINK, linked);
}

/** `{@link name}`, `{@link name text}`, `{@link name | text}`, and the same with an address. */
const LINK = /\{@link(?:code|plain)? +([^\s|}]+) *\|? *([^}]*?) *\}/g;

function linked(_: string, target: string, text: string): string {
  if (/^https?:/.test(target)) return text ? `[${text}](${target})` : target;
  return text || target;
}

function fenced(code: string): string {
  // Examples in comments most often have their own.
  if (/^ *(```|~~~)/m.test(code)) return code;
  return `\`\`\`typescript\n${code}\n\`\`\``;
}
