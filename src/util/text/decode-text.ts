/* Turns the bytes of users' files into text. */
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { ArgumentError } from '../arguments/errors.js';

/**
 * Decodes UTF-8, or the UTF-16 that a byte order mark announces. The mark is removed.
 *
 * @throws TypeError for any other encoding
 */
export const decodeUnicode = (bytes: Uint8Array): string =>
  new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true }).decode(bytes);

/** Like {@link decodeUnicode}, but other bytes become U+FFFD. For damaged files that must not stop the work on the others. */
export const decodeLeniently = (bytes: Uint8Array): string => legacyHookDecode(bytes);

/**
 * Decodes a user's table or JSON file. A code page is never guessed, because a few names do not tell code pages apart.
 *
 * @param file the file's name, for errors
 * @throws ArgumentError that names the first line that is not Unicode, and says how to save the file
 */
export function decodeFile(file: string, bytes: Uint8Array): string {
  try {
    const text = decodeUnicode(bytes);
    // UTF-16 without a byte order mark can be valid UTF-8, with a zero byte beside each letter.
    if (!text.includes('\0')) return text;
  } catch {
    // Reported below.
  }
  const [valid = ''] = decodeLeniently(bytes).split(/\0|\ufffd/, 1);
  const line = valid.split(/\r*\n|\r/).length;
  const remedy = /\.json$/i.test(file)
    ? 'Open it in a text editor, and save it with the encoding UTF-8.'
    : 'In Excel, choose File > Save As, and the format "CSV UTF-8". In another program, save it with the encoding UTF-8.';
  throw new ArgumentError(
    `${file}, line ${line}: the text is not UTF-8, so its letters cannot be read. ${remedy}`,
  );
}
