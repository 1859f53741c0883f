/**
 * What a teacher has decided about doubtful hand-ins, and its file. The page writes that file, a person can
 * write it too, and both the page and the command line read it.
 */
import { sha256Hex } from '../../../../core/kernel/crypto/hash.ts';
import { csvLine } from '../../../../core/scenario/formats/csv.ts';
import { readTextTables } from '../../../../core/scenario/formats/text-table.ts';
import { accept, type Checked, refuse, show } from '../../../../core/scenario/problem.ts';
import type { Student } from './class/class-list.ts';
import { type Finder, getFinder } from './class/finder.ts';
import { exactKey } from './class/spelling.ts';
import { limits } from './limits.ts';
import { plainCell } from './reports.ts';
import { listGroups } from './row.ts';
import type { Submission } from './sources/submission.ts';

export interface Decision {
  readonly file: string;
  /** An id or a name of the class list, `line 7` of it, or {@link NOBODY}. It may follow {@link ZERO}. */
  readonly student: string;
  /** A digest of the hand-in, so that the decision fits no later one of that name. May be empty. */
  readonly check: string;
}

export const NOBODY = 'nobody';

/** Gives the hand-in 0. In a column of its own, earlier releases would overlook it and give the points. */
const ZERO = '0 for ';

export function decisionFor(found: Submission, student: Student | null, finder: Finder): Decision {
  const isUnique = (text: string): boolean =>
    finder.find(text).length === 1 && finder.find(text)[0] === student;
  const key =
    student && ([student.id, ...student.ids, student.name].find(isUnique) ?? `line ${student.lines[0]}`);
  return { file: found.source, student: key ?? NOBODY, check: checksum(found) };
}

export function withZero(decision: Decision): Decision {
  return { ...decision, student: ZERO + decision.student };
}

function checksum({ file, code }: Submission): string {
  // Saved decisions know an upgraded hand-in by the file that the student sent.
  const sent = file.ok ? { ...file, value: file.value.original ?? file.value } : file;
  // The letter keeps a spreadsheet from reading it as a number.
  return `h${sha256Hex(new TextEncoder().encode(code?.text ?? JSON.stringify(sent))).slice(0, 10)}`;
}

export function writeDecisions(decisions: readonly Decision[]): string {
  const lines = decisions.map(({ file, student, check }) => csvLine([file, student, check].map(plainCell)));
  return `${['file,student,check', ...lines].join('\n')}\n`;
}

/** The table of `--csv` has these headings too, among many others. */
export function isDecisions(text: string): boolean {
  return text.split(/\r\n?|\n/, 10).some((line) => isHeader(line.split(/[\s",;|]+/).filter(Boolean)));
}

function isHeader(cells: readonly string[]): boolean {
  const headings = cells.map(exactKey);
  return headings.includes('file') && headings.includes('student') && !headings.includes('points');
}

export function readDecisions(text: string): Checked<readonly Decision[]> {
  const tables = readTextTables(text, limits.items + 1);
  if (!tables.ok) return tables;
  const rows = tables.value.flat().map(({ cells }) => cells);
  const at = rows.findIndex(isHeader);
  const header = rows[at]?.map(exactKey);
  if (header === undefined) return refuse('expected the headings file and student, found others');
  const decisions = rows.slice(at + 1).map((cells) => {
    const under = (heading: string): string => cells[header.indexOf(heading)] ?? '';
    return { file: under('file'), student: under('student'), check: under('check') };
  });
  return accept(decisions.filter(({ student }) => student !== ''));
}

export interface Resolved {
  /** By the index of the hand-in. Null: it counts for nobody. */
  readonly students: ReadonlyMap<number, Student | null>;
  /** The indexes of the hand-ins that get 0. */
  readonly zeros: ReadonlySet<number>;
  /** Which decision each index follows. */
  readonly decisions: ReadonlyMap<number, Decision>;
  /** A sentence for each decision that fits no hand-in or no student. */
  readonly problems: readonly string[];
}

/** Of two decisions about one hand-in, the later counts. */
export function resolveDecisions(
  all: readonly Decision[],
  found: readonly Submission[],
  list: readonly Student[],
): Resolved {
  const students = new Map<number, Student | null>();
  const decisions = new Map<number, Decision>();
  const zeros = new Set<number>();
  const problems: string[] = [];
  if (all.length === 0) return { students, zeros, decisions, problems };
  const [finder, indexesOf] = [getFinder(list), createLocator(found)];
  for (const decision of all) {
    const isZero = decision.student.toLowerCase().startsWith(ZERO);
    const key = decision.student.slice(isZero ? ZERO.length : 0);
    const [, line] = /^line (\d+)$/.exec(key) ?? [];
    const named = line ? list.filter(({ lines }) => lines.includes(Number(line))) : finder.find(key);
    const [isNobody, indexes] = [decision.student.toLowerCase() === NOBODY, indexesOf(decision)];
    const many = (count: number): string => (count === 0 ? 'none' : 'several');
    const files = new Set(indexes.map((at) => found[at]?.source)).size;
    if (files !== 1)
      problems.push(`expected one submission for the decision on ${decision.file}, found ${many(files)}`);
    else if (!isNobody && named.length !== 1)
      problems.push(`expected one student ${show(key)} for ${decision.file}, found ${many(named.length)}`);
    else
      for (const at of indexes) {
        students.set(at, isNobody ? null : (named[0] ?? null));
        decisions.set(at, decision);
        if (isZero) zeros.add(at);
        else zeros.delete(at);
      }
  }
  return { students, zeros, decisions, problems };
}

/** The download may have moved or have another name since, so the end of a path is enough. */
function createLocator(found: readonly Submission[]): (decision: Decision) => readonly number[] {
  const plain = (path: string): string =>
    `/${plainCell(path)
      .replace(/^'/, '')
      .replaceAll('\\', '/')
      .replace(/^.*?\.zip\//i, '')}`;
  const paths = found.map(({ source }) => plain(source));
  const nameOf = (path = ''): string => path.slice(path.lastIndexOf('/'));
  const byName = new Map(
    listGroups([...found.keys()], (at) => nameOf(paths[at])).map((group) => [
      nameOf(paths[group[0] ?? 0]),
      group,
    ]),
  );
  return ({ file, check }) => {
    const wanted = plain(file);
    const fits = (at: number): boolean => {
      const [path = '', item] = [paths[at], found[at]];
      return (
        (path.endsWith(wanted) || wanted.endsWith(path)) &&
        item !== undefined &&
        (check === '' || check === checksum(item))
      );
    };
    const indexes = byName.get(nameOf(wanted))?.filter(fits) ?? [];
    const exact = indexes.filter((at) => found[at]?.source === file);
    return exact.length > 0 ? exact : indexes;
  };
}
