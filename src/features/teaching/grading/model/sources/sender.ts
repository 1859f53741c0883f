/**
 * Reads who sent a file, and when, from its path. Each course site has a pattern for the names in its
 * download. Any other path may have a student's name as a folder or in the name of the file.
 */

export type CourseSiteName = 'Canvas' | 'Moodle' | 'Blackboard' | 'Brightspace';

export interface Sender {
  /** What may be the sender's name or id, the most reliable first. */
  readonly texts: readonly string[];
  /** The name or id that a site or a form states. A guess from a path has none. */
  readonly label?: string;
  readonly site?: CourseSiteName;
  /** The site's own number for the student. Only the site's own export has the same numbers. */
  readonly siteId?: string;
  readonly isLate?: boolean;
  /** The times that the site or the form gives, as it wrote them. */
  readonly times?: readonly string[];
  /** It is a row of a SCORM report, so the course site chose the name in the submission. */
  readonly isScorm?: boolean;
  /** What a form's row answers to its questions about a group or a partner. */
  readonly groupAnswer?: string;
  /** For a row of a table: the student who may have uploaded that table, judging by its file name. */
  readonly uploader?: Sender;
}

const CANVAS = /^(\S*?)_(?:(late)_)?(\d+)_(?:\d+_.*\.\w+|(?:link|text)\.html?)$/i;
/** An upload to a quiz has the student's id right after the name, and then the question's and the file's. */
const CANVAS_QUIZ = /^((?:(?!_\d+_\d)[\w-])*?)(\d+)_question_\d+_\d+_/;
/** With anonymous grading, the late mark comes first, and a random id replaces the student's. */
const CANVAS_ANONYMOUS = /^(late_)?(anon_[a-z\d]{5})_(?:\d+_.*\.\w+|(?:link|text)\.html?)$/i;
/** The two numbers in "answers_2026_10_01.csv" are no ids. */
const DATED = /^_20\d\d(_[01]\d_[0-3]\d|[01]\d[0-3]\d_[0-2]\d{3}(\d\d)?)[_.]/;
/** The number is a participant's or a group's. The default group has none. */
const MOODLE = /^(.+?)(?:_(\d+))?_assignsubmission_/i;
const BLACKBOARD = /^[^_]*_(.+)_attempt_(\d{4}(?:-\d\d){5})/;
const BRIGHTSPACE = /^(\d+)-\d+ - (.+?) - ([^-]*\d{4}[^-]*?)(?: - |$)/;

/** No system writes a longer name of a file. */
const MAX_NAME = 255;

export function senderOfPath(path: string): Sender {
  const parts = path.split(/[/\\]/).map((part) => part.slice(0, MAX_NAME));
  // The teacher names the outer zip, so it comes last. A student names what lies in their folder or zip.
  const outer = parts.findIndex((part) => /\.zip$/i.test(part));
  const ordered = outer < 0 ? parts : [...parts.toSpliced(outer, 1), parts[outer] ?? ''];
  const named = ordered.map((part) => senderOfName(part) ?? senderOfCanvas(part)).find(Boolean);
  if (named !== undefined) return named;
  const names = parts
    .slice(-3)
    .map((part) => part.replace(/\.\w+$/, ''))
    .reverse();
  // Programs put numbers of their own into a path, so a number alone names nobody.
  const texts = [...names, ...names.flatMap((name) => name.split(/_| - /))].filter((text) =>
    /\p{L}/u.test(text),
  );
  return { texts };
}

function senderOfName(part: string): Sender | undefined {
  const [, name, participant = ''] = MOODLE.exec(part) ?? [];
  // Moodle puts the group before the name.
  if (name !== undefined)
    return { site: 'Moodle', label: name, texts: tails(name, '-'), siteId: participant };
  const [, login, attempt = ''] = BLACKBOARD.exec(part) ?? [];
  if (login !== undefined) {
    // The title of the assignment comes before the login, and both may have underscores.
    const texts = tails(login, '_');
    return { site: 'Blackboard', label: texts.at(-1) ?? login, texts, times: [attempt] };
  }
  const [, user = '', label, date = ''] = BRIGHTSPACE.exec(part) ?? [];
  if (label === undefined) return undefined;
  return { site: 'Brightspace', label, texts: label.split(' - '), siteId: user, times: [date] };
}

function senderOfCanvas(part: string): Sender | undefined {
  const [, mark, label] = CANVAS_ANONYMOUS.exec(part) ?? [];
  if (label !== undefined) return { site: 'Canvas', label, texts: [], isLate: mark !== undefined };
  const [, author = '', id] = CANVAS_QUIZ.exec(part) ?? [];
  if (id !== undefined) return { site: 'Canvas', label: author, texts: [author], siteId: id };
  const [, name, late, siteId = ''] = CANVAS.exec(part) ?? [];
  if (name === undefined || DATED.test(part.slice(name.length))) return undefined;
  return { site: 'Canvas', label: name, texts: [name], siteId, isLate: late !== undefined };
}

/** "a-b-c" gives "a-b-c", "b-c" and "c". */
function tails(text: string, separator: string): readonly string[] {
  return text.split(separator).map((_, at, parts) => parts.slice(at).join(separator));
}

/** Equal for the files of one sender. Empty if no site or form names one. */
export function senderKey({ label, siteId = '' }: Sender): string {
  return label === undefined ? '' : `${label} ${siteId}`;
}

/** Why a file is none of a student's work. Null if it may be. */
export function clutterReason(path: string): string | null {
  if (/(^|\/)(\.[^/.]|__MACOSX(\/|$)|Thumbs\.db$|desktop\.ini$)/i.test(path)) return 'a file of the system';
  if (/\.backup-\d+$/.test(path)) return 'a backup of a gradebook';
  if (/(^|\/)node_modules(\/|$)/.test(path)) return 'an installed package';
  return /\.(challenge|course|lesson)\.txt$/i.test(path) ? 'a lesson, a challenge or a course' : null;
}

/** The folder of installed packages or of the system that holds this file, or else the path itself. */
export function clutterFolder(path: string): string {
  return /^(.*?\/)??(node_modules|__MACOSX|\.[^/.][^/]*)(?=\/)/.exec(path)?.[0] ?? path;
}

/** Blackboard adds a text to each attempt, and Brightspace a page to its zip. They may hold a link. */
export function isReceipt(path: string): boolean {
  return (
    /_attempt_\d{4}(-\d\d){5}\.txt$/.test(path) ||
    (/(^|\/)index\.html?$/.test(path) && !senderOfPath(path).site)
  );
}
