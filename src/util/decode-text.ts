/* Turns the bytes of users' files into text. */
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import type { chardet } from 'jschardet';

/**
 * Decodes UTF-8, or the UTF-16 that a byte order mark announces. The mark is removed.
 *
 * @throws TypeError for any other encoding
 */
export const decodeUnicode = (bytes: Uint8Array): string =>
  new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true }).decode(bytes);

/** It takes a megabyte, so each caller decides when to load it. */
export type Detector = typeof chardet;

/**
 * The detector's candidates, with their names in the Encoding Standard. There is only one code page, because a few names do
 * not tell code pages apart: with a second one, Hélène could become Hélčne, and change again when a row is added.
 */
const ENCODINGS: Readonly<Record<string, string>> = {
  ascii: 'utf-8',
  'utf-8': 'utf-8',
  'utf-16-le': 'utf-16le',
  'utf-16-be': 'utf-16be',
  cp1252: 'windows-1252',
};

/**
 * Decodes UTF-8 or UTF-16, with or without a byte order mark, or Windows-1252, which Excel writes as plain "CSV".
 *
 * @param warn is told what was assumed if the bytes are not Unicode, in words that follow the file's name
 */
export function decodeText(bytes: Uint8Array, detector: Detector, warn?: (problem: string) => void): string {
  const encoding = getBOMEncoding(bytes) ?? detectEncoding(bytes, detector);
  // The TextDecoder of Node 20 reads €, Š and ’ in Windows-1252 as control characters.
  const text = legacyHookDecode(bytes, encoding);
  if (encoding === 'windows-1252')
    warn?.(
      'is not Unicode, and is read as Windows-1252 (Western European). If letters look wrong, save it as UTF-8.',
    );
  else if (text.includes('\ufffd'))
    warn?.('has letters that are not Unicode, and are read as \ufffd. Correct them, and save it as UTF-8.');
  return text;
}

/** Keeps the detector from taking first letters, as in `BMI`, for the signature of a binary format. Two bytes keep UTF-16 aligned. */
const PADDING = [0x20, 0x20];

function detectEncoding(bytes: Uint8Array, detector: Detector): string | undefined {
  const padded = new Uint8Array(PADDING.length + bytes.length);
  padded.set(PADDING);
  padded.set(bytes, PADDING.length);
  const { encoding } = detector.detect(padded, {
    includeEncodings: Object.keys(ENCODINGS),
    compatNames: false,
    // The only accent may be in the last row.
    maxBytes: Number.MAX_SAFE_INTEGER,
  });
  return ENCODINGS[encoding ?? 'utf-8'];
}
