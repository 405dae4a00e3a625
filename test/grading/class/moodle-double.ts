/*
 * A test double of a Moodle assignment: its worksheet, and its importers of grades and feedback files. It follows a reading
 * of mod/assign (gradingtable.php, feedback/offline and feedback/file/importziplib.php), and shares no code with the grader.
 */
import { csvFormatRows, csvParseRows } from 'd3-dsv';
import { strFromU8, unzipSync } from 'fflate';

/** The wording is close to Moodle's language packs, not identical. The grader must not depend on it. */
export const LANGUAGES = {
  en: {
    titles:
      'Identifier|Full name|Email address|Status|Allow submissions from|Due date|Cut-off date|Group|Grade|Maximum grade|Grade can be changed|Last modified (submission)|Last modified (grade)',
    words: 'Participant |Submitted for grading|No submission|Extension granted until:|Yes|No',
  },
  de: {
    titles:
      'ID|Vollständiger Name|E-Mail-Adresse|Status|Abgabebeginn|Fälligkeitsdatum|Letzte Abgabemöglichkeit|Gruppe|Bewertung|Bestwertung|Bewertung kann geändert werden|Zuletzt geändert (Abgabe)|Zuletzt geändert (Bewertung)',
    words: 'Teilnehmer/in|Zur Bewertung abgegeben|Keine Abgabe|Verlängert bis:|Ja|Nein',
  },
  fr: {
    titles:
      'Identifiant|Nom complet|Adresse de courriel|Statut|Autoriser la remise dès le|Date limite|Date butoir|Groupe|Note|Note maximale|La note peut être modifiée|Dernière modification (travail remis)|Dernière modification (note)',
    words: 'Participant|Remis pour évaluation|Pas de travail remis|Prolongation accordée jusqu’au|Oui|Non',
  },
  pt: {
    titles:
      'Identificador|Nome completo|Endereço de email|Status|Início|Data de entrega|Data limite|Grupo|Nota|Nota máxima|A nota pode ser alterada|Última modificação (envio)|Última modificação (nota)',
    words: 'Participante|Enviado para avaliação|Nenhum envio|Prazo prolongado até|Sim|Não',
  },
  ru: {
    titles:
      'Идентификатор|Полное имя|Адрес|Статус|Начало|Срок сдачи|Предельный срок|Группа|Оценка|Максимальная оценка|Оценка может быть изменена|Последнее изменение (ответ)|Последнее изменение (оценка)',
    words: 'Участник|Ответы для оценки|Нет ответа|Отсрочка до:|Да|Нет',
  },
  ja: {
    titles:
      '識別子|氏名|メールアドレス|ステータス|開始日時|終了日時|遮断日時|グループ|評点|最大評点|評点の変更可能|最終更新日時 (提出)|最終更新日時 (評定)',
    words: '参加者|提出済み|提出なし|延長:|Yes|No',
  },
};
export type Language = keyof typeof LANGUAGES;

/** Times are in ISO 8601. */
export interface Participant {
  readonly id: number;
  readonly name: string;
  readonly group?: { readonly id: number; readonly name: string } | undefined;
  readonly submitted?: string | undefined;
  readonly extension?: string | undefined;
  /** The due date of a user or group override. */
  readonly override?: string | undefined;
  readonly grade?: number | undefined;
  readonly graded?: string | undefined;
  readonly isLocked?: boolean;
  /** The teacher's feedback, as HTML. */
  readonly comment?: string;
}

/** It is a group assignment if any participant has a group. */
export interface Assignment {
  readonly participants: readonly Participant[];
  readonly maximum: number;
  readonly language?: Language;
  readonly due?: string;
  /** The decimals with which grades are shown. Default: 2. */
  readonly decimals?: number;
  /** Version 5.3 takes a grade of 0 for an empty cell. */
  readonly version?: '5.3';
  /** What the teacher may see of a student. Default: `address`, with the name. */
  readonly identity?: 'address' | 'name' | 'blind';
}

/** The zone of the teacher's profile. It is behind the server's, UTC, so a time without an offset is read as too early. */
export const PROFILE_ZONE = 'America/Sao_Paulo';

const COLUMNS = [
  'id',
  'name',
  'email',
  'status',
  'opens',
  'due',
  'cutOff',
  'group',
  'grade',
  'maximum',
  'changeable',
  'submitted',
  'graded',
] as const;
type Column = (typeof COLUMNS)[number];

const getTitle = (language: Language, column: Column): string =>
  LANGUAGES[language].titles.split('|')[COLUMNS.indexOf(column)] as string;
const getPrefix = (language: Language): string => LANGUAGES[language].words.split('|')[0] as string;
const hasGroups = (participants: readonly Participant[]): boolean => participants.some(({ group }) => group);

const COMMENTS = 'Feedback comments';

export function downloadWorksheet({
  participants,
  maximum,
  due,
  language = 'en',
  identity = 'address',
  decimals = 2,
}: Assignment): string {
  const [prefix, submitted, missing, extended, yes, no] = LANGUAGES[language].words.split('|');
  const formats = [{ dateStyle: 'full' } as const, { timeStyle: 'short' } as const].map(
    (style) => new Intl.DateTimeFormat(language, { ...style, timeZone: PROFILE_ZONE }),
  );
  const formatTime = (time: string | undefined) =>
    time && formats.map((one) => one.format(new Date(time))).join(', ');
  const formatGrade = (grade: number | undefined) =>
    grade?.toLocaleString(language, { minimumFractionDigits: decimals, maximumFractionDigits: decimals });
  const hidden = [
    ...{ address: [], name: ['email'], blind: ['name', 'email'] }[identity],
    ...(participants.some(({ override }) => override) ? [] : ['opens', 'due', 'cutOff']),
    ...(hasGroups(participants) ? [] : ['group']),
  ];
  const columns = COLUMNS.filter((column) => !hidden.includes(column));
  const rows = participants.map((one) => {
    const note = one.extension ? ` - ${extended} ${formatTime(one.extension)}` : '';
    const cells: { [Key in Column]?: string | undefined } = {
      id: `${prefix}${one.id}`,
      name: one.name,
      email: `${one.name.split(' ')[0]}@x.org`,
      status: `${one.submitted ? submitted : missing}${note}`,
      due: formatTime(one.override ?? due),
      group: one.group?.name,
      grade: formatGrade(one.grade),
      maximum: formatGrade(maximum),
      changeable: one.isLocked ? no : yes,
      submitted: formatTime(one.submitted) ?? '-',
      graded: formatTime(one.graded) ?? '-',
    };
    // The download has a comment only as plain text.
    return [...columns.map((column) => cells[column] ?? ''), one.comment?.replace(/<.*?>/g, '') ?? ''];
  });
  return `\ufeff${csvFormatRows([[...columns.map((column) => getTitle(language, column)), COMMENTS], ...rows])}\n`;
}

/** Names a participant's folder in the download of submissions. */
export function nameFolder(
  { identity, language = 'en' }: Assignment,
  { id, name, group }: Participant,
): string {
  const escaped = group?.name.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  const shown = escaped ?? (identity === 'blind' ? getPrefix(language).trim() : name);
  const allowed = [...shown.replaceAll('_', ' ')].filter((character) => !'&<>"`|\':\\/'.includes(character));
  return `${allowed.join('')}_${group?.id ?? id}_assignsubmission_file`;
}

/** Reconstructs the assignment of a worksheet that a test has written itself. It has no groups, and no grades yet. */
export function inferAssignment(header: readonly string[], rows: readonly (readonly string[])[]): Assignment {
  const language =
    (Object.keys(LANGUAGES) as Language[]).find((one) => getTitle(one, 'id') === header[0]) ?? 'en';
  return {
    language,
    maximum: Number.parseFloat(rows[0]?.[header.indexOf(getTitle(language, 'grade')) + 1] ?? ''),
    participants: rows.map(([id = '', name = '']) => ({ id: Number(id.replace(/\D/g, '')), name })),
  };
}

/** Like PHP's `strtotime`, reads only ISO 8601 and English, in the server's zone. Any other text counts as 1970. */
function readTime(text: string): number {
  if (/^\d{4}-\d\d-\d\dT/.test(text)) return Date.parse(/(Z|[+-]\d\d:\d\d)$/.test(text) ? text : `${text}Z`);
  return /^[A-Z][a-z]+day, /.test(text) ? Date.parse(`${text} UTC`) : 0;
}

/** Runs "Upload grading worksheet", and returns each participant's grade afterwards. */
export function uploadWorksheet(
  { participants, maximum, version, language = 'en' }: Assignment,
  text: string,
): (number | undefined)[] {
  const [header = [], ...rows] = csvParseRows(text.replace(/^\ufeff/, ''));
  const required = (['id', 'grade', 'graded'] as const).map((column) =>
    header.indexOf(getTitle(language, column)),
  );
  if (required.includes(-1) || rows.some(({ length }) => length !== header.length))
    throw new Error('Moodle cannot read the worksheet.');
  const decimalMark = (0.5).toLocaleString(language).charAt(1);
  const grades = new Map(participants.map((one) => [one, one.grade]));
  for (const row of rows) {
    const [id = '', cell = '', time = ''] = required.map((column) => row[column]);
    const participant = participants.find((one) => one.id === Number(id.slice(getPrefix(language).length)));
    if (participant === undefined || participant.isLocked) continue;
    const grade = Number.parseFloat(cell.replace(decimalMark, '.'));
    const isOutdated =
      participant.graded !== undefined && Date.parse(participant.graded) > readTime(time) + 60_000;
    const isSkipped = isOutdated || (grade === 0 && version === '5.3');
    if (!isSkipped && grade >= 0 && grade <= maximum) grades.set(participant, grade);
  }
  return [...grades.values()];
}

/** Returns each participant's comment after "Upload grading worksheet", which stores any that differs. */
export function uploadComments({ participants }: Assignment, text: string): (string | undefined)[] {
  const [header = [], ...rows] = csvParseRows(text);
  return participants.map(
    ({ id, comment }) =>
      rows.find(([cell = '']) => cell.replace(/\D/g, '') === String(id))?.[header.indexOf(COMMENTS)] ??
      comment,
  );
}

/** Runs "Upload multiple feedback files in a zip", and returns the text that each participant can then read. */
export function uploadFeedback(
  { participants }: Pick<Assignment, 'participants'>,
  archive: Uint8Array,
): string[] {
  const files = Object.entries(unzipSync(archive)).filter(([path]) => !/(^|\/)([.~][^/]*)?$/.test(path));
  return participants.map((participant) => {
    const id = hasGroups(participants) ? participant.group?.id : participant.id;
    const isAddressed = (part: string): boolean => {
      const [, number, type, plugin] = part.split('_');
      return Number(number) === id && /^assign(submission|feedback) file$/.test(`${type} ${plugin}`);
    };
    return files
      .flatMap(([path, bytes]) => (path.split('/').some(isAddressed) ? strFromU8(bytes) : []))
      .join('');
  });
}
