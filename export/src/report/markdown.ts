/** Markdown as JupyterLab reads it: equations are set aside first, then marked parses the rest. */
import { Marked } from 'marked';
import { cleanText } from './document-model.js';
import { escapeHtml } from './html-tree.js';
import { extractEquations, restoreEquations } from './math/find-equations.js';

const HTML_TAGS = new Set(
  `a abbr article aside audio b big blockquote br caption center cite code col colgroup dd del details div dl dt em
  figcaption figure font footer h1 h2 h3 h4 h5 h6 header hr i iframe img input ins kbd label li mark ol p pre s samp section small
  span strike strong style sub summary sup table tbody td tfoot th thead tr tt u ul var video`.split(/\s+/),
);

export function renderMarkdown(source: string): { html: string; equations: string[] } {
  const { text: markdown, equations } = extractEquations(cleanText(source), 'markdown');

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
      const isComparison =
        /^(\s+(?!open|hidden|checked|disabled|reversed|controls|markdown|border)\w+)+\s*$/.test(rest);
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
