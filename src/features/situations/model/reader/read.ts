/** Reads a situation from the lines of a text. Every word is used, named as skipped, or refused. */
import { accept, refuse } from '../../../../core/scenario/problem.ts';
import { joinWithAnd } from '../../../../core/text/names.ts';
import { maxReplicasOf, numberColumns, unknownRow } from '../cells.ts';
import { LEADS, ROLE } from '../leaders.ts';
import {
  Contradiction,
  type Notation,
  type Phrase,
  type Remarks,
  type Row,
  TextMistake,
} from '../notation.ts';
import type { Reading, Situation, TextResult } from '../situation.ts';
import type { Solver } from '../solver.ts';
import { printSituation } from '../text.ts';
import { warnOfNumberPair } from './doubts.ts';
import { findSureEvent, HistoryMistake, listEvents } from './history.ts';
import { type Line, type SituationLines, splitLines } from './lines.ts';
import { checkLooseFact, statesFact, toSentence } from './loose-facts.ts';
import type { Mention, Mentions } from './mention.ts';
import { checkKinds, NOUN } from './names.ts';
import { findPlainRows } from './plain-rows.ts';
import { changesQuorum } from './quorums.ts';
import { collectReplicas } from './replicas.ts';
import { pattern } from './scan.ts';
import { NUMBER_ROW, readSentences } from './sentences.ts';
import { checkSize, findSize, listSizes } from './size.ts';
import { isStatus } from './status.ts';
import { readTable } from './table.ts';

/** A line such as "S1:" or "Server 1 (leader)". */
const LONE_NAME = pattern`^\s*(?:${NOUN} ?|\p{L})\d+(?: \(.*\))?:?$`;

export function readText(text: string, protocol: string, solver: Solver): TextResult<Reading> {
  const reading = catchMistake(() => readState(splitLines(text), protocol, solver));
  if (!(reading instanceof TextMistake)) return accept(reading);
  return { ...refuse(reading.message), ...(reading instanceof HistoryMistake && { isHistory: true }) };
}

function readState(text: SituationLines, protocol: string, solver: Solver): Reading {
  const { notation, form } = solver;
  const sure = findSureEvent(text.lines);
  if (sure) throw new HistoryMistake(sure, notation);
  const first = catchMistake(() => readLines(text, protocol, solver));
  const mayBePlain = first instanceof TextMistake && !(first instanceof Contradiction);
  const reading = (mayBePlain && readPlainRows(text, protocol, solver)) || first;
  const events = listEvents(text.lines, notation);
  if (reading instanceof TextMistake) {
    const isHistory = events.length >= text.lines.length / 3;
    const event = isHistory ? events[0] : events.find(({ line }) => line === reading.line);
    throw event ? new HistoryMistake(event, notation) : reading;
  }
  const isMostlyEvents = events.length > text.lines.length / 2;
  const hasNoState = (cells: readonly string[]): boolean =>
    cells[0] === 'lies' || `${cells}` === `${unknownRow(form)}` || (isMostlyEvents && !cells.some(Boolean));
  if (events[0] && reading.situation.rows.every(hasNoState)) throw new HistoryMistake(events[0], notation);
  return reading;
}

/** The second attempt takes each line for one replica. It returns null if that fails too. */
function readPlainRows(text: SituationLines, protocol: string, solver: Solver): Reading | null {
  const plain = findPlainRows(text.lines, solver.notation);
  if (plain === null) return null;
  const reading = catchMistake(() => readLines({ ...text, lines: plain.lines }, protocol, solver));
  if (reading instanceof TextMistake) return null;
  const { situation, remarks, warnings = [] } = reading;
  const { names } = plain;
  const isSound =
    names === null
      ? situation.rows.every((cells) => solver.notation.isPlausible?.(cells))
      : situation.rows.length === names.length;
  if (!isSound) return null;
  const sentences = situation.sentences?.map((sentence) =>
    sentence.replace(/^R(\d)(?=:)/, (name, row) => names?.[row] ?? name),
  );
  const named = { ...situation, ...collectNames(names ?? []), ...(sentences && { sentences }) };
  // In the saved text, a short row with an odd name must not pass for a title.
  const saved = catchMistake(() => readLines(splitLines(printSituation(named, solver)), protocol, solver));
  const keepsNames =
    saved instanceof TextMistake || JSON.stringify(saved.situation.rows) === JSON.stringify(named.rows);
  const warning =
    names === null
      ? 'We read the first number of each row as part of its state, so write "R0:" if you mean a name.'
      : `We read the text as one row each for ${joinWithAnd(names)}, so check the table.`;
  return {
    situation: keepsNames ? named : situation,
    remarks: [warning, ...remarks],
    warnings: [warning, ...warnings],
  };
}

function catchMistake(read: () => Reading): Reading | TextMistake {
  try {
    return read();
  } catch (error) {
    if (error instanceof TextMistake) return error;
    throw error;
  }
}

function readLines(text: SituationLines, protocol: string, solver: Solver): Reading {
  const { notation, form } = solver;
  const { lines, bugs } = text;
  const skipped: Phrase[] = [];
  const kept: Phrase[] = [];
  const explained = new Set<string>();
  const warnings = new Set<string>();
  const used = new Set<Phrase>();
  const remarks: Remarks = {
    skip: (phrase) => void skipped.push(phrase),
    keep: (phrase) => void kept.push(phrase),
    explain: (sentence) => void explained.add(sentence),
    warn: (sentence) => void warnings.add(sentence),
    use: (aside) => void used.add(aside),
  };
  const { mentions, asides } = findMentions(lines, notation, remarks);
  const comments = asides.filter((aside) =>
    lines.some(({ line, text }) => line === aside.line && text === ''),
  );
  const titles = asides.filter((aside) => !comments.includes(aside));
  const replicas = collectReplicas({ mentions, asides }, findSize(titles, form), { notation, form }, remarks);
  const extra = replicas[maxReplicasOf(form)];
  if (extra !== undefined) throw new TextMistake(`at most ${maxReplicasOf(form)} replicas`, extra.name);
  checkKinds(
    replicas.map(({ name }) => name),
    notation,
  );
  const besideSize = titles.flatMap((title) => checkSize(title, replicas.length, form, remarks));
  for (const title of titles) checkLooseFact(title, replicas, notation);
  for (const { line, count } of comments.flatMap(listSizes))
    if (count > replicas.length)
      remarks.warn(
        `The comment in line ${line} counts more replicas than the ${replicas.length} that we read.`,
      );
  const statements = replicas.map((replica) => replica.statements);
  const names = replicas.map(({ name }) => name.text);
  const roles = replicas.flatMap((replica) => replica.roles).filter(({ text }) => !/^ne(?:w|xt)/i.test(text));
  const ledTurns = roles.flatMap(({ text }) => text.match(/\d+/) ?? []).map(Number);
  const faulty = replicas.flatMap(({ isDown, lies }, row) => (isDown || lies ? row : []));
  const rows = notation.read({ ledTurns, names, faulty, rows: statements, asides }, remarks);
  const hasLegend = asides.some(({ text }) => /[(<⟨]\p{L}[\p{L} _]*, ?\p{L}/u.test(text));
  if (!form.isList && !hasLegend) warnOfNumberPair(statements.flat(2), remarks);
  const openRow = unknownRow(numberColumns(form, { rows: rows.map((row) => row.cells) }));
  const cells = replicas.map(({ lies, isDown, isOpen }, row) => {
    const written = rows[row]?.cells ?? [];
    if (lies) return openRow.map((_, column) => (column === 0 ? 'lies' : ''));
    if (!written.some(Boolean)) return isDown || isOpen ? openRow : written;
    return isOpen && !form.isList ? openRow.map((unknown, at) => written[at] || unknown) : written;
  });
  const down = replicas.flatMap(({ isDown, lies }, row) => (isDown && !lies ? row : []));
  // Even a comment or a question may state a quorum.
  const quorums = [...asides, ...skipped].filter(({ text }) => changesQuorum(text, replicas.length, solver));
  const isOutsideQuorums = ({ line, text }: Phrase): boolean =>
    !quorums.some((quorum) => quorum.line === line && quorum.text.includes(text));
  const unused = [...asides.filter((aside) => !used.has(aside)), ...besideSize].filter(isOutsideQuorums);
  const facts = unused.filter((aside) => !comments.includes(aside) && statesFact(aside, notation));
  const situation = {
    protocol,
    rows: cells,
    bugs,
    ...collectNames(names),
    ...rows[0]?.numbers,
    ...(down.length > 0 && { down }),
    ...collectDetails(
      replicas.map(({ leads, role }, row) => ({
        ...rows[row]?.details,
        ...(leads && { [LEADS]: leads }),
        ...(role && { [ROLE]: role }),
      })),
    ),
    ...collectSentences(text.sentences, [...facts, ...kept, ...quorums]),
  };
  const ignored = [...unused.filter((aside) => !facts.includes(aside)), ...skipped.filter(isOutsideQuorums)];
  return {
    situation,
    remarks: [...warnings, ...explained, ...describeSkipped(ignored)],
    warnings: [...warnings],
  };
}

function findMentions(lines: readonly Line[], notation: Notation, remarks: Remarks): Mentions {
  const inTables: Mention[] = [];
  const others: Phrase[] = [];
  const filled = lines.filter(({ text }) => text !== '');
  const firstName = filled.findIndex(({ text }) => LONE_NAME.test(text));
  for (let at = 0; at < filled.length;) {
    const { text = '' } = filled[at] ?? {};
    // What stands below a name is that replica's, and not the headings of a table.
    const isOwnRow = firstName >= 0 && at > firstName && (/^\s/.test(text) || NUMBER_ROW.test(text));
    const table = isOwnRow ? null : readTable(filled.slice(at), notation);
    inTables.push(...(table?.mentions ?? []));
    if (table === null) others.push(...filled.slice(at, at + 1));
    at += table?.length ?? 1;
  }
  const known = inTables.map(({ name }) => name.text);
  const sentences = readSentences(others, known, notation);
  const mentions = [...inTables, ...sentences.mentions];
  const asides = [...sentences.asides];
  for (const { line, text, comment } of lines.filter((one) => one.comment !== '')) {
    const [owner, ...more] = mentions.filter(({ name }) => name.line === line);
    const phrase = { line, text: comment };
    if (text === '') asides.push(phrase);
    else if (owner && more.length === 0 && isStatus(comment)) mentions.push({ ...owner, phrases: [phrase] });
    else if (owner && notation.stateWord.test(comment))
      remarks.warn(`We skipped “${comment}” in line ${line}, because it is a comment.`);
    else remarks.skip(phrase);
  }
  return { mentions, asides: asides.sort((a, b) => a.line - b.line) };
}

function collectNames(names: readonly string[]): Pick<Situation, 'names'> {
  return names.some((name, row) => name.toUpperCase() !== `R${row}`) ? { names } : {};
}

function collectDetails(rows: readonly Row['details'][]): Pick<Situation, 'details'> {
  const ids = new Set(rows.flatMap((details = {}) => Object.keys(details)));
  const columns = [...ids].sort().map((id) => [id, rows.map((details) => details?.[id] ?? '')]);
  return ids.size > 0 ? { details: Object.fromEntries(columns) } : {};
}

function collectSentences(saved: readonly string[], facts: readonly Phrase[]): Pick<Situation, 'sentences'> {
  const texts = facts.map(({ owner, text }) => (owner ? `${owner}: ${text.replace(': ', ' ')}` : text));
  const sentences = [...new Set([...saved, ...texts].map(toSentence))].filter(Boolean);
  return sentences.length > 0 ? { sentences } : {};
}

function describeSkipped(phrases: readonly Phrase[]): readonly string[] {
  const lines = [...new Set(phrases.map(({ line }) => line))].sort((a, b) => a - b);
  return lines.map((line) => {
    const texts = new Set(phrases.flatMap((phrase) => (phrase.line === line ? phrase.text.trim() : [])));
    return `We skipped ${joinWithAnd([...texts].map((text) => `“${text}”`))} in line ${line}.`;
  });
}
