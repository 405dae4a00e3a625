/** Ignores case, spacing and the Unicode form: for names that are certainly the same. */
export const normalizeName = (name: string): string =>
  name.normalize('NFC').toLowerCase().replace(/\s+/g, ' ').trim();

/** Letters that Unicode does not decompose into a base and an accent. */
const PLAIN_LETTERS: Readonly<Record<string, string>> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  þ: 'th',
  ı: 'i',
};
const DIGRAPHS: Readonly<Record<string, string>> = { ä: 'ae', ö: 'oe', ü: 'ue', ø: 'oe', å: 'aa' };

const replaceLetters = (text: string, table: Readonly<Record<string, string>>): string =>
  text.replace(/\P{ASCII}/gu, (letter) => table[letter] ?? letter);

/** Splits a name into words without case, accents or punctuation. */
export const splitWords = (name: string): string[] =>
  replaceLetters(normalizeName(name), PLAIN_LETTERS)
    .normalize('NFKD')
    // Marks outside this range are part of the spelling, as in Devanagari or kana.
    .replace(/[\u0300-\u036f]|['’`´]/gu, '')
    .match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

/** Whether a text has all words of a name in a row, so that `hw1 solved` has `hw1`, but `hw10` does not. */
export const includesWords = (text: string, name: string): boolean =>
  ` ${splitWords(text).join(' ')} `.includes(` ${splitWords(name).join(' ')} `);

/** Joins the words of a name, as Canvas does in the name of a file. */
export const compactName = (name: string): string => splitWords(name).join('') || normalizeName(name);

/**
 * Lists keys that two spellings of one name have in common, whatever their accents, punctuation and order:
 * `Ada King Lovelace`, `Lovelace, Ada King` and Canvas's `lovelaceadaking`.
 */
export function listNameKeys(name: string): string[] {
  const words = splitWords(name);
  // In addresses and numbered names, punctuation and order matter: `group 1-11` is not `group 11-1`.
  if (name.includes('@') || words.length === 0) return [normalizeName(name)];
  if (/\d/.test(name)) return [words.join(' ').replace(/(?<=\D) | (?=\D)/g, '')];
  const spellings = [words, splitWords(replaceLetters(normalizeName(name), DIGRAPHS))];
  const keys = spellings.flatMap((all) => [
    [...all].sort().join(' '),
    ...all.map((_, i) => [...all.slice(i), ...all.slice(0, i)].join('')),
  ]);
  return [...new Set(keys)];
}

export function isSimilarName(one: string, other: string): boolean {
  const keys = listNameKeys(one);
  return listNameKeys(other).some((key) => keys.includes(key));
}

/** Whether two similar names have their words in another order, as `Wei Li` and `Li Wei`, and no comma explains that. */
export function differInOrder(one: string, other: string): boolean {
  if ([one, other].some((name) => /[,@\d]/.test(name) || splitWords(name).length < 2)) return false;
  const listSpellings = (name: string): string[] =>
    [name, replaceLetters(normalizeName(name), DIGRAPHS)].map(compactName);
  return !listSpellings(one).some((spelling) => listSpellings(other).includes(spelling));
}
