/** Text in a suggested call or command means the same after it is pasted. */
import { execSync } from 'node:child_process';
import { runInThisContext } from 'node:vm';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { quoteString as quoteInKernel } from '../../kernel/src/util/quote-string.js';
import { quoteString } from '../../src/util/text/format-text.js';
import { quoteForShell } from '../../src/util/text/shell-quote.node.js';
import { pretendWindows } from '../support/pretend-windows.js';

test.each([
  ['library', quoteString],
  ['kernel', quoteInKernel],
])('a string literal that the %s suggests evaluates to its text', (_, quote) => {
  const texts = fc.string({ unit: fc.constantFrom(...'\\\'"`$n ë\n\u2028'), maxLength: 100 });
  fc.assert(fc.property(texts, (text) => runInThisContext(quote(text)) === text));
  expect(quote('out/a.csv')).toBe("'out/a.csv'");
});

test("this system's shell passes quoted paths on unchanged", () => {
  const paths = ["Zoë's course/a&b (1).csv", 'C:\\my course\\', 'out/$HOME.csv'];
  const command = [process.execPath, '-p', 'JSON.stringify(process.argv.slice(1))', ...paths];
  expect(JSON.parse(execSync(command.map(quoteForShell).join(' '), { encoding: 'utf8' }))).toEqual(paths);
});

test('on Windows, the final backslash of a folder does not escape the closing quote', () => {
  pretendWindows();
  expect(quoteForShell('.\\my course\\')).toBe('".\\my course\\\\"');
});
