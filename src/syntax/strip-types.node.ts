import { Script } from 'node:vm';
import { type Transform, transform } from 'sucrase';

/**
 * JavaScript of TypeScript. Every line stays where it was, so that errors name those that were typed.
 *
 * @throws SyntaxError whose message begins with the file and the line
 */
export function stripTypes(source: string, url: string): string {
  checkSyntax(source, url);
  return transformed(source, url, ['typescript']);
}

/**
 * Looks for mistakes in a module that Node would tell without their line, such as a name that is declared twice.
 *
 * @throws SyntaxError whose message begins with the file and the line
 */
export function checkSyntax(source: string, url: string): void {
  // Only as a script does Node say where a mistake is; and there is no import.meta in one.
  const script = toCommonJs(source, url).replace(/\bimport\.meta\b/g, '({})');
  try {
    new Script(`(async () => {${script}\n})`, { filename: url });
  } catch (error) {
    const { message, stack = '' } = error as Error;
    throw mistake(url, Number(/:(\d+)$/.exec(stack.split('\n')[0] ?? '')?.[1] ?? 1), message);
  }
}

/** The same with `require` in place of imports, for whoever reads it and does not run it. */
export const toCommonJs = (source: string, url: string): string =>
  transformed(source, url, ['typescript', 'imports']);

function transformed(source: string, url: string, transforms: Transform[]): string {
  try {
    return transform(source, { transforms, disableESTransforms: true }).code;
  } catch (error) {
    const { message, loc } = error as Error & { readonly loc?: { readonly line: number } };
    throw mistake(url, loc?.line ?? 1, message.replace(/^Error transforming.*?: | \(\d+:\d+\)$/g, ''));
  }
}

/** Its place stands in the message, as no other property arrives from the thread in which Node 20 reads files. */
const mistake = (url: string, line: number, message: string): SyntaxError =>
  new SyntaxError(`${url}:${line}: ${message}`);
