/**
 * JupyterLab loads MathJax with the first Markdown cell, although it is larger than the kernel. This defers it until a
 * formula is about to scroll into view.
 */
import type { RenderMime } from '../page/jupyterlab.js';

const FORMULA = /\$|\\[([]|\\begin/;

/** Returns a function that loads MathJax immediately. */
export function typesetLazily({ latexTypesetter }: RenderMime): () => void {
  const typeset = latexTypesetter.typeset.bind(latexTypesetter);
  const seen = new IntersectionObserver(
    (entries) => {
      for (const { isIntersecting, target } of entries) {
        if (!isIntersecting) continue;
        seen.unobserve(target);
        typeset(target as HTMLElement);
      }
    },
    // A screen ahead.
    { scrollMargin: '100%' },
  );
  latexTypesetter.typeset = (node) => {
    if (FORMULA.test(node.textContent ?? '')) seen.observe(node);
  };
  return () => void typeset(document.createElement('p'));
}
