/** Reads the parts of Markdown that are not code. In a fence or a code span, a comment or an image is only an example. */

const FENCE =
  /^[ \t>]*(?<fence>`{3,}(?!.*`)|~{3,}).*(?:\n[\s\S]*?(?:^[ \t>]*\k<fence>[`~]*[ \t]*$|(?![\s\S])))?/;
const CODE_SPAN = /(?<![`\\])(?<ticks>`+)(?!`)(?:(?!\n[ \t]*\n)[\s\S])+?(?<!`)\k<ticks>(?!`)/;
/** One that starts a line and is never closed hides the rest of its cell. */
const COMMENT = /(?<comment><!--(?:-?>|[\s\S]*?-->)|(?<=^[ \t]*)<!--[\s\S]*)/;
const CODE_OR_COMMENT = new RegExp([FENCE, CODE_SPAN, COMMENT].map(({ source }) => source).join('|'), 'gm');

export function removeComments(markdown: string): string {
  const text = markdown.replace(CODE_OR_COMMENT, (all, _fence, _ticks, comment) => (comment ? '' : all));
  return text === markdown ? markdown : text.replace(/^\s*\n/, '').trimEnd();
}

/** Blanks code and comments, so that the rest keeps its positions. */
const selectProse = (markdown: string): string =>
  markdown.replace(CODE_OR_COMMENT, (all) => all.replace(/./g, ' '));

const INLINE_IMAGE =
  /!\[(?:[^[\]]|\[[^\]]*\])*\]\(\s*(?:<([^>\n]*)>|((?:[^()\n]|\([^()\n]*\))*?)(?:\s+["'].*?["'])?\s*\))/g;
const HTML_IMAGE =
  /<img\s(?:"[^"]*"|'[^']*'|[^>"'])*?(?<![\w-])src\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]+))/gi;
const IMAGE_REFERENCE = /!\[([^\]]*)\](?:\[([^\]]*)\]|(?!\())/g;
const DEFINITION = /^ {0,3}\[([^\]]+)\]:\s*(?:<([^>\n]*)>|(\S+))/gm;

/** Lists the addresses of the images, as they are written. */
export function listImageLinks(markdown: string): string[] {
  const prose = selectProse(markdown);
  const labels = Array.from(prose.matchAll(IMAGE_REFERENCE), ([, text = '', label]) =>
    (label || text).toLowerCase(),
  );
  const defined = [...prose.matchAll(DEFINITION)]
    .filter(([, label = '']) => labels.includes(label.toLowerCase()))
    .map((match) => match.slice(2));
  const direct = [INLINE_IMAGE, HTML_IMAGE].flatMap((image) =>
    Array.from(prose.matchAll(image), (match) => match.slice(1)),
  );
  return [...direct, ...defined].flatMap((groups) => groups.find(Boolean) ?? []);
}
