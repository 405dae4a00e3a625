/**
 * JupyterLab would load MathJax with the first words of a notebook, and it is larger than the kernel. Here it comes with the first formula
 * that a reader is about to see.
 */
import type { RenderMime } from '../page/jupyterlab.js';

const FORMULA = /\$|\\[([]|\\begin/;

/** Gives what loads MathJax before that. */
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
