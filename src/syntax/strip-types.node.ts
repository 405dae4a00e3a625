import { Script } from 'node:vm';
import { type Transform, transform } from 'sucrase';

/**
 * Converts TypeScript to JavaScript, preserving line numbers.
 *
 * @throws SyntaxError whose message begins with the file and the line
 */
export function stripTypes(source: string, url: string): string {
  checkSyntax(source, url);
  return transformSource(source, url, ['typescript']);
}

/**
 * Finds syntax errors that Node would report without a line number, such as a duplicate declaration.
 *
 * @throws SyntaxError whose message begins with the file and the line
 */
export function checkSyntax(source: string, url: string): void {
  // Node reports the line only for scripts, and a script cannot contain import.meta.
  const script = toCommonJs(source, url).replace(/\bimport\.meta\b/g, '({})');
  try {
    new Script(`(async () => {${script}\n})`, { filename: url });
  } catch (error) {
    const { message, stack = '' } = error as Error;
    throw createSyntaxError(url, Number(/:(\d+)$/.exec(stack.split('\n')[0] ?? '')?.[1] ?? 1), message);
  }
}

/** Strips types and converts imports to `require` calls. */
export const toCommonJs = (source: string, url: string): string =>
  transformSource(source, url, ['typescript', 'imports']);

function transformSource(source: string, url: string, transforms: Transform[]): string {
  try {
    return transform(source, { transforms, disableESTransforms: true }).code;
  } catch (error) {
    const { message, loc } = error as Error & { readonly loc?: { readonly line: number } };
    throw createSyntaxError(
      url,
      loc?.line ?? 1,
      message.replace(/^Error transforming.*?: | \(\d+:\d+\)$/g, ''),
    );
  }
}

/** The location is part of the message, because no other property survives Node 20's loader thread. */
const createSyntaxError = (url: string, line: number, message: string): SyntaxError =>
  new SyntaxError(`${url}:${line}: ${message}`);
