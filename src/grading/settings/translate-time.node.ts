import { splitWords } from '../text/student-names.js';
import { parseTime } from './parse-time.node.js';

/** Languages that write Gregorian dates with the name of the month. */
const LANGUAGES =
  'en de fr es pt it nl ca gl eu da nb nn sv fi is et lv lt pl cs sk sl hr sr sr-Latn hu ro bg ru uk el tr id ms';

/** Words around a date or a time that carry no information. */
const FILLER = /^(at|um|uhr|a|de|las?|les|as|alle|ore|om|uur|kl|klo|den|o|r|hs?|г|р|в)$/;

/** Matches the clock at the end of a time, with a 12-hour marker before or after it. */
const CLOCK =
  /(午前|午後|上午|下午|오전|오후)?\s*(?<![\d.:])(\d\d?)[:.h](\d\d)(:\d\d)?\s*(?:([ap])\.?\s?m\.?|uhr|uur|h)?$/iu;

/** Chinese, Japanese and Korean dates, with an optional weekday. */
const NUMBERED_DATE =
  /^(\d{4})\s*[年년]\s*(\d\d?)\s*[月월]\s*(\d\d?)\s*[日일][\s,(（]*(.曜日?|.요일|(星期|週|周).|[月火水木金土日])?[\s,)）]*$/u;

/**
 * Parses a time as Moodle writes it, in the teacher's language.
 *
 * @param what the start of a sentence that names the value
 * @throws ArgumentError if the time is not understood or is ambiguous
 */
export const parseLocalizedTime = (text: string, what: string, timeZone: string | undefined): Date =>
  parseTime(translateTime(text), what, { timeZone, warn: () => {} });

/** Removes the words that introduce a time, such as `Extension granted until:` or `Prazo prolongado até`. */
export function stripIntroduction(note: string): string {
  const text = note.replace(/^\P{Nd}*[:：]\s*/u, '');
  if (text !== note) return text;
  const firstDigit = text.search(/\d/);
  const starts = [...text.slice(0, firstDigit).matchAll(/\S+/g)].map(({ index }) => index);
  return (
    [...starts, firstDigit].map((start) => text.slice(start)).find((rest) => translateTime(rest) !== rest) ??
    text
  );
}

/**
 * Rewrites a time such as `Freitag, 5. Februar 2027, 09:30` as `2027-2-5 09:30`. A text with any word that is not understood
 * is returned unchanged, because that word could mean "in the afternoon".
 */
function translateTime(text: string): string {
  const clock = CLOCK.exec(text);
  if (clock === null) return text;
  const [, before, hour, minute, second = '', after] = clock;
  const half = before === undefined ? after : /[後下후]/u.test(before) ? 'p' : 'a';
  const rest = text.slice(0, clock.index).trim();
  const date = NUMBERED_DATE.exec(rest)?.slice(1, 4).join('-') ?? translateDate(rest);
  return date === undefined ? text : `${date} ${hour}:${minute}${second}${half ? ` ${half}m` : ''}`;
}

function translateDate(text: string): string | undefined {
  const numbers = text.match(/\d+/g) ?? [];
  const year = numbers.find(({ length }) => length === 4);
  const day = numbers.find(({ length }) => length <= 2);
  if (numbers.length !== 2 || year === undefined || day === undefined) return undefined;
  const words = splitWords(text.replace(/\d+/g, ' ')).filter((word) => !FILLER.test(word));
  // One word can name two months: `listopad` is November in Polish, and October in Croatian.
  const months = new Set(
    listCalendars().flatMap(({ months, weekdays }) =>
      months.flatMap((names, i) =>
        words.some((word) => names.has(word)) && words.every((word) => names.has(word) || weekdays.has(word))
          ? [i + 1]
          : [],
      ),
    ),
  );
  return months.size === 1 ? `${year}-${[...months][0]}-${day}` : undefined;
}

/** The words for each month and for the weekdays in one language. */
interface Calendar {
  readonly months: readonly ReadonlySet<string>[];
  readonly weekdays: ReadonlySet<string>;
}

let calendars: Calendar[] | undefined;

function listCalendars(): Calendar[] {
  calendars ??= LANGUAGES.split(' ').map((language) => {
    const createNamer = (part: 'month' | 'weekday', options: Intl.DateTimeFormatOptions) => {
      const format = new Intl.DateTimeFormat(language, { ...options, timeZone: 'UTC' });
      return (time: number): string[] =>
        format.formatToParts(time).flatMap(({ type, value }) => (type === part ? splitWords(value) : []));
    };
    // Many languages inflect a month that follows a day.
    const alone = createNamer('month', { month: 'long' });
    const inflected = createNamer('month', { month: 'long', day: 'numeric' });
    const weekday = createNamer('weekday', { weekday: 'long' });
    const firsts = Array.from({ length: 12 }, (_, month) => Date.UTC(2001, month, 1));
    const week = Array.from({ length: 7 }, (_, day) => Date.UTC(2001, 0, day + 1));
    return {
      months: firsts.map((time) => new Set([...alone(time), ...inflected(time)])),
      weekdays: new Set(week.flatMap(weekday)),
    };
  });
  return calendars;
}
