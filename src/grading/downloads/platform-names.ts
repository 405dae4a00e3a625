/*
 * The names in a platform's download follow Moodle's mod/assign/classes/downloader.php, and Canvas's lib/content_zipper.rb
 * and app/models/quizzes/quiz_submission_zipper.rb.
 */

export interface PlatformName {
  readonly platform: 'Moodle' | 'Canvas';
  /** The name of the student or group as the platform writes it. An anonymous student is named after the id. */
  readonly name: string;
  /** Canvas's id of the student, or Moodle's id of the group or of the student in one assignment. */
  readonly id: string;
  /** A name that tells this student from namesakes. */
  readonly label: string;
  readonly isAnonymous: boolean;
  /** Whether Canvas marked the submission as late. */
  readonly isLate: boolean;
  /** Whether it is from a Canvas quiz, which has no late marker and no groups. */
  readonly isQuiz?: boolean;
  /** The name of the uploaded file, or '' for a Moodle folder. */
  readonly upload: string;
}

/** Matches the folder `Ada Lovelace_5176_assignsubmission_file`, and the flat form with `_hw.ipynb` appended. The default group has no id. */
const MOODLE = /^(.+?)(?:_(\d+))?_assignsubmission_[a-z]*(?:_(.*))?$/s;

/** Matches `lovelaceada_LATE_5176_90210_hw.ipynb`, with the ids of the student and the file, and `…_5176_text.html`. */
const CANVAS =
  /^(?:([^.]+?)_)??(?:(LATE|late)_)?(?:anon_([A-Za-z\d]+)|(\d+))_(?:\d+_(.+)|((?:text|link)\.html))$/s;

/** Matches `lovelace_ada5176_question_678_90210_hw.ipynb`, with the ids of the student, the question and the file. */
const CANVAS_QUIZ = /^(?![\w-]*?_\d+_[\w-]*?_question_\d+_\d+_)([\p{L}\w-]*?)(\d+)_question_\d+_\d+_(.+)$/su;

/** Moodle's word for a student under blind marking, in its most used languages. */
const PARTICIPANT = /^(participante?|teilnehmer.{0,3}|partecipante|deelnemer|deltaker|deltagare|uczestnik)$/i;

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };

/** Spells a group's name as Moodle's download does: escaped for HTML, and then without what a file name must not have. */
export const spellMoodleGroup = (name: string): string =>
  name
    .replace(/[&<>]/g, (character) => ENTITIES[character] as string)
    .replaceAll('_', ' ')
    .replace(/[\p{Cc}&"`|':\\/]/gu, '');

export function parsePlatformName(text: string): PlatformName | null {
  const moodle = MOODLE.exec(text);
  if (moodle !== null) {
    const [, name = '', id = '', upload = ''] = moodle;
    const isAnonymous = PARTICIPANT.test(name);
    const label = isAnonymous ? `${name} ${id}` : `${name}${id && `_${id}`}_assignsubmission_file`;
    return {
      platform: 'Moodle',
      name: isAnonymous ? label : name,
      id,
      label,
      isAnonymous,
      isLate: false,
      upload,
    };
  }
  const quiz = CANVAS_QUIZ.exec(text);
  if (quiz !== null) {
    const [, written = '', id = '', upload = ''] = quiz;
    // Canvas drops every letter outside ASCII here, which may leave no name.
    const name = /\p{L}/u.test(written) ? written.replaceAll('_', '') : undefined;
    const label = name === undefined ? id : `${name}_${id}`;
    const isAnonymous = name === undefined;
    return {
      platform: 'Canvas',
      name: name ?? id,
      id,
      label,
      isAnonymous,
      isLate: false,
      isQuiz: true,
      upload,
    };
  }
  const [, name, late, anonymous, user = '', file, entry] = CANVAS.exec(text) ?? [];
  const upload = file ?? entry;
  if (upload === undefined) return null;
  // Without a name, short numbers are more likely a date, as in `2027_02_01_ada.ipynb`.
  if (name === undefined && anonymous === undefined && !/\d_\d{3,}_/.test(text)) return null;
  const id = anonymous === undefined ? user : `anon_${anonymous}`;
  const label = name === undefined ? id : `${name}_${id}`;
  return {
    platform: 'Canvas',
    name: name ?? id,
    id,
    label,
    isAnonymous: name === undefined,
    isLate: late !== undefined,
    upload,
  };
}
