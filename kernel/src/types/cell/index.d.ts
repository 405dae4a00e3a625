/** The globals that the kernel adds to cells. */

/**
 * Asks the user for a line of input and waits for it, as in browsers and Deno. Throws if the client cannot answer
 * (papermill, nbconvert or a grader).
 *
 * @param question the text to show
 * @param fallback the value to return if the answer is empty
 * @returns the answer, without its line break
 */
declare function prompt(question?: string, fallback?: string): string;

/** A value that the notebook displays as rich output. */
interface ShownByJupyter {
  [name: symbol]: () => Record<string, unknown>;
}

/** Displays rich output. Mirrors `Deno.jupyter` in Deno's kernel. */
declare const jupyter: {
  /** The key of the method with which a value returns its MIME bundle, such as `{ 'text/html': '…' }`. */
  readonly $display: unique symbol;
  /** Displays `value` now, as if it were the result of a cell. */
  display(value: unknown): void;
  /** Creates HTML output: ``jupyter.html`<b>${votes}</b> votes` ``. */
  html(parts: TemplateStringsArray, ...values: unknown[]): ShownByJupyter;
  /** Creates Markdown output. */
  md(parts: TemplateStringsArray, ...values: unknown[]): ShownByJupyter;
  /** Creates an SVG image. */
  svg(parts: TemplateStringsArray, ...values: unknown[]): ShownByJupyter;
  /** Creates LaTeX output. Include the dollar signs: ``jupyter.latex`$\\frac{1}{2}$` ``. */
  latex(parts: TemplateStringsArray, ...values: unknown[]): ShownByJupyter;
  /** Creates a PNG, JPEG, GIF or WebP image from its bytes, path or file URL. */
  image(from: string | URL | Uint8Array): ShownByJupyter;
};
