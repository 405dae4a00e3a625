import { createHash } from 'node:crypto';

/** Hashes a part of an answer. The leading letter keeps a spreadsheet from reading the result as a number. */
export const fingerprint = (parts: readonly unknown[]): string =>
  `a${createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 10)}`;

/** Hashes a cell or file outside an answer. Its letter shows whether a mark was given with such work in view. */
export const fingerprintUnplaced = (parts: readonly unknown[]): string => `b${fingerprint(parts).slice(1)}`;

export const isUnplacedFingerprint = (text: string): boolean => text.startsWith('b');

const hash = (part: unknown): string => fingerprint([part]).slice(1);

/** Hashes a cell's id, source and pictures separately, so that an edited figure can be told from a cleared or an added one. */
export function fingerprintFigure(id: string, source: string, pictures: readonly unknown[]): string {
  const text = normalizeSource(source);
  return `c${hash(id || text)}-${hash(text)}-${pictures.length > 0 ? hash(pictures) : ''}`;
}

/** Identifies the student's code above a cell: the part that the cell uses, and all of it. */
export interface CodeFingerprints {
  readonly used: string;
  readonly above: string;
}

/** Hashes the code that an answer's cells use. The answer is included, so that two versions cannot swap their code unnoticed. */
export const fingerprintAnswerDependencies = (answer: string, code: readonly CodeFingerprints[]): string =>
  `d-${hash([answer, code.map(({ used }) => used)])}-${hash([answer, code.map(({ above }) => above)])}`;

/** Hashes a figure's source as `fingerprintFigure` does, and separately the code that it uses. */
export const fingerprintFigureDependencies = (source: string, { used, above }: CodeFingerprints): string =>
  `d${hash(normalizeSource(source))}-${hash(used)}-${hash(above)}`;

/** Removes the differences that editors introduce: trailing spaces, blank lines and the encoding of accents. */
export const normalizeSource = (source: string): string =>
  source
    .normalize()
    .split('\n')
    .map((line) => line.trimEnd())
    .filter(Boolean)
    .join('\n');
