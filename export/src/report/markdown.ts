/** Markdown as JupyterLab reads it: equations are set aside first, then marked parses the rest. */
import { Marked } from 'marked';
import { cleanText } from './document-model.js';
import { escapeHtml } from './html-tree.js';

/** Stands for an equation. `cleanText` removes these noncharacters from the input, so a cell cannot contain one. */
export const PLACEHOLDER = /\ufdd0(\d+)\ufdd1/g;

/** Any character within a paragraph. The bounds below keep unclosed delimiters from taking quadratic time. */
const ANY = String.raw`(?:(?!\n[ \t]*\n)[^])`;
const CODE = [
  '^[ \\t>]*(?<fence>`{3,}|~{3,})[^`\\n]*\\n[^]*?(?:^[ \\t>]*\\k<fence>|(?![^]))',
  `(?<!\`)(?<ticks>\`+)(?!\`)${ANY}{1,5000}?(?<!\`)\\k<ticks>(?!\`)`,
];
const MATH = [
  String.raw`\$\$${ANY}{1,5000}?\$\$`,
  // A digit after the closing dollar sign means prices: "$5 or $10".
  String.raw`\$(?:\\[^]|(?![$\\\x60])${ANY}){1,5000}\$(?!\d)`,
  String.raw`\\\\\(${ANY}{1,5000}?\\\\\)`,
  String.raw`\\\\\[${ANY}{1,5000}?\\\\\]`,
  String.raw`\\begin\{(?<environment>[a-zA-Z]+\*?)\}${ANY}{1,5000}?\\end\{\k<environment>\}`,
];
const TOKEN = new RegExp([...CODE, `(?<math>${MATH.join('|')})`, String.raw`\\{1,2}\$`].join('|'), 'gm');

const HTML_TAGS = new Set(
  `a abbr article aside audio b big blockquote br caption center cite code col colgroup dd del details div dl dt em
  figcaption figure font footer h1 h2 h3 h4 h5 h6 header hr i iframe img ins kbd li mark ol p pre s samp section small
  span strike strong style sub summary sup table tbody td tfoot th thead tr tt u ul var video`.split(/\s+/),
);

export function renderMarkdown(source: string): { html: string; equations: string[] } {
  const equations: string[] = [];
  const markdown = cleanText(source).replace(
    TOKEN,
    (token, _fence, _ticks, math: string | undefined, _environment, offset: number, all: string) => {
      if (math === undefined) return token === '\\\\$' ? '\\$' : token;
      const isQuoted = all[all.lastIndexOf('\n', offset) + 1] === '>';
      const latex = isQuoted ? math.replace(/\n[> ]+/g, '\n') : math;
      return `\ufdd0${equations.push(latex.replace(/^\\(?=\\[([])|\\(?=\\[)\]]$)/g, '')) - 1}\ufdd1`;
    },
  );

  // Any other tag is the student's text, such as Array<number> or <script>.
  let svgDepth = 0;
  const escapeUnknownTags = (html: string): string =>
    html.replace(/<(\/?)([a-zA-Z][^\s/<>]*)([^<>]*)/g, (tag, slash: string, name: string, rest: string) => {
      if (name === 'svg' && markdown.includes('</svg>')) {
        svgDepth += slash ? -1 : 1;
        return tag;
      }
      // A single capital is a type parameter. An unclosed raw-text element would swallow the rest of the cell.
      const needsEndTag = /^[A-Z]$/.test(name) || /^(style|iframe|audio|video)$/i.test(name);
      // As in "a<b and c>d".
      const isComparison = /^(\s+(?!open|controls|markdown|border)\w+)+\s*$/.test(rest);
      const isHtml =
        !isComparison &&
        HTML_TAGS.has(name.toLowerCase()) &&
        (!needsEndTag || markdown.includes(`</${name}>`));
      return isHtml || svgDepth > 0 ? tag : escapeHtml(tag);
    });
  const marked = new Marked({
    renderer: {
      html: ({ text }) => escapeUnknownTags(text),
      checkbox: ({ checked }) => (checked ? '☑ ' : '☐ '),
    },
    walkTokens(token) {
      // After a tag such as <script>, marked would stop escaping text.
      if (token.type === 'text') token.escaped = false;
      if (token.type === 'link' || token.type === 'image')
        token.href = restoreEquations(token.href, equations);
    },
  });
  return { html: marked.parse(markdown, { async: false }), equations };
}

/** For places where dollar signs turn out not to be mathematics, such as code and addresses. */
export const restoreEquations = (text: string, equations: readonly string[]): string =>
  text.replace(PLACEHOLDER, (_, index: string) => equations[Number(index)] ?? '');
