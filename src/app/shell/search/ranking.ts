/** Ranks the places that the index finds, by what their kinds and their names are worth. */
import { isSameName } from '../../format/words.ts';
import { findBestQuestion } from '../../word-index/run-places.ts';
import { type Searchable, weigh } from '../../word-index/searchable.ts';
import { toStems } from '../../word-index/stems.ts';
import { createIndex, type WordIndex } from '../../word-index/word-index.ts';
import { classifyQuestion, putOrdinaryFirst, type QuestionKind, weighChange } from './changed-rules.ts';
import { listExcerpts } from './excerpt.ts';
import {
  asksOnlyToCompare,
  findMeantProtocols,
  findNamedProtocols,
  listComparisons,
  withoutNames,
} from './named-protocols.ts';
import { DIFFERENCES } from './protocol-places.ts';
import { findUncoveredSubjects } from './subjects.ts';

/** A place counts this much more if one of its names or questions makes up the whole of what is typed. */
const NAME_BONUS = 2;
const MAX_CANDIDATES = 500;
const MAX_RESULTS = 30;
const MAX_PER_PAGE = 2;
const MAX_PER_LESSON = 3;
/** This many answers come before a comparison for which the question does not ask. */
const ANSWERS_BEFORE_COMPARISON = 3;

export type Search = (typed: string) => readonly Searchable[];

interface PlaceStems {
  readonly names: readonly (readonly string[])[];
  readonly questions: readonly (readonly string[])[];
  readonly passages: readonly (readonly string[])[];
}

/** It is filled on demand, so that the first result does not wait for all places. */
const stemsByPlace = new WeakMap<Searchable, PlaceStems>();

export function createSearch(places: readonly Searchable[], index: WordIndex = createIndex(places)): Search {
  const named = places.filter(({ parent, also }) => parent === undefined || also !== undefined);
  return (typed) => {
    const stems = index.readStems(typed);
    const kind = classifyQuestion(typed);
    const scored = rank(index, stems, findMeantProtocols(typed), kind);
    const ranked = putPathFirst(kind === 'ordinary' ? putOrdinaryFirst(scored) : scored);
    // Whoever types just the name of a screen or a term wants that one.
    // Equal names have equal stems, and those are quicker to compare.
    const isTyped = (name: string): boolean =>
      toStems(name)[0] === toStems(typed)[0] && isSameName(name, typed);
    const byTitle = named.filter(({ title, parent }) => parent === undefined && isTyped(title));
    const byOtherName = [...ranked, ...named].filter(({ also }) => also?.some(isTyped));
    const uncovered = findUncoveredSubjects(typed).flatMap(({ title }) =>
      named.filter((place) => place.kind === 'related' && place.title === title),
    );
    const found = [...byTitle, ...byOtherName, ...uncovered, ...offerComparison(ranked, typed)];
    return selectVaried(found).map((place) => withBestQuestion(withBestPassage(place, stems), stems));
  };
}

function rank(
  index: WordIndex,
  stems: readonly string[],
  protocols: readonly string[],
  kind: QuestionKind,
): Searchable[] {
  // A run's questions leave out the name of its protocol.
  const subject = withoutNames(stems, protocols);
  const candidates = index.findAny(stems).slice(0, MAX_CANDIDATES);
  const scored = candidates.map(({ place, score, count }) => {
    const { names, questions, passages } = getStems(place);
    const likeness = Math.max(
      namedShare(names, stems) ** 2,
      ...questions.map((own) => measureLikeness(own, subject)),
    );
    const nameWeight = 1 + NAME_BONUS * likeness;
    // Words that stand in one passage probably answer the question, and scattered ones seldom do.
    const together = Math.max(1, ...passages.map((own) => countShared(stems, own)));
    const weight = weigh(place, protocols) * weighChange(place, kind);
    return { place, score: score * weight * nameWeight * count * together };
  });
  return scored.sort((a, b) => b.score - a.score).map(({ place }) => place);
}

function offerComparison(ranked: readonly Searchable[], typed: string): readonly Searchable[] {
  const protocols = findNamedProtocols(typed);
  if (protocols.length < 2) return ranked;
  const sections = ranked.filter(
    ({ title, protocol = '' }) => title === DIFFERENCES && protocols.includes(protocol),
  );
  const offers = [...sections.slice(0, 1), ...listComparisons(protocols)];
  const position = asksOnlyToCompare(typed, protocols) ? 0 : ANSWERS_BEFORE_COMPARISON;
  return ranked.toSpliced(position, 0, ...offers);
}

function getStems(place: Searchable): PlaceStems {
  const stems = stemsByPlace.get(place) ?? {
    names: listNameStems(place),
    questions: (place.questions ?? []).map(({ text }) => [...new Set(toStems(text))]),
    passages: listPassageStems(place),
  };
  stemsByPlace.set(place, stems);
  return stems;
}

function listNameStems({ kind, title, also = [], terms = [] }: Searchable): PlaceStems['names'] {
  // The glossary and the lesson already stand for the terms of a step, and every protocol has the same
  // sections.
  if (kind === 'step' || kind === 'section') return [];
  return [title, ...also, ...terms].map((name) => [...new Set(toStems(name))]);
}

/** The largest share of the question that one whole name makes up. */
function namedShare(names: PlaceStems['names'], stems: readonly string[]): number {
  const present = names.filter((name) => name.every((stem) => stems.includes(stem)));
  return Math.max(0, ...present.map((name) => name.length / stems.length));
}

/** From 0 if two questions share at most one stem, to 1 if they have the same ones. */
function measureLikeness(question: readonly string[], stems: readonly string[]): number {
  const shared = countShared(stems, question);
  return shared <= 1 ? 0 : (shared / question.length) * (shared / stems.length);
}

/** For each passage, its stems and those of the headings under which it is read. */
function listPassageStems(place: Searchable): PlaceStems['passages'] {
  const { parent, title, also = [], protocol, says, about = '', passages = [], questions = [] } = place;
  const headings = toStems([parent, title, ...also, protocol].join(' '));
  const texts = [
    says,
    about,
    ...passages.map((passage) => passage.says),
    ...questions.map(({ text }) => text),
  ];
  return texts.map((text) => headings.concat(toStems(text)));
}

function countShared(stems: readonly string[], others: readonly string[]): number {
  return stems.filter((stem) => others.includes(stem)).length;
}

/** A step that has left the path follows its lesson or a step on the path, which may then be listed twice. */
function putPathFirst(ranked: readonly Searchable[]): readonly Searchable[] {
  return ranked.flatMap((place) => {
    if (!place.isOptional) return [place];
    const successor = ranked.find((other) => !other.isOptional && isRelated(place, other));
    return successor === undefined ? [place] : [successor, place];
  });
}

/** Whether the other place is the lesson or page of this one, or another part of it. */
function isRelated(place: Searchable, other: Searchable): boolean {
  return (other.parent ?? other.title) === place.parent;
}

/** Lists each address once, and keeps one lesson or page from filling the list. */
function selectVaried(ranked: readonly Searchable[]): readonly Searchable[] {
  const selected: Searchable[] = [];
  for (const place of ranked) {
    const siblings = selected.filter((other) => isRelated(place, other));
    const limit = place.kind === 'step' ? MAX_PER_LESSON : MAX_PER_PAGE;
    const isListed = selected.some(({ hash }) => hash === place.hash);
    if (!isListed && siblings.length < limit) selected.push(place);
    if (selected.length === MAX_RESULTS) break;
  }
  return selected;
}

function withBestPassage(place: Searchable, stems: readonly string[]): Searchable {
  const count = (text: string): number => countShared(stems, toStems(text));
  const passages = (place.passages ?? []).toSorted((a, b) => count(b.says) - count(a.says));
  const [best] = passages;
  if (best === undefined) return place;
  const excerpts = passages.map(({ says }) => listExcerpts(says)).find(({ length }) => length > 0) ?? [];
  const [says = ''] = excerpts.toSorted((a, b) => count(b) - count(a));
  return { ...place, hash: count(best.says) > count(place.title) ? best.hash : place.hash, says };
}

function withBestQuestion(place: Searchable, stems: readonly string[]): Searchable {
  const question = findBestQuestion(place, stems);
  return question === undefined ? place : { ...place, hash: question.hash, questions: [question] };
}
