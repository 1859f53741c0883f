/**
 * The parts of each protocol's manual that follow from its rules and its prepared runs. A part stands between
 * `<!-- generated: NAME -->` and `<!-- end -->`, and the rest of the page is written by hand.
 */
import { existsSync, readFileSync } from 'node:fs';
import { questionHash } from '../../src/app/routes/scenario-hash.ts';
import { findScenario } from '../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../src/assembly/known.ts';
import { packs } from '../../src/assembly/protocols.ts';
import type { Threshold } from '../../src/core/kernel/shown/listing.ts';
import { resolveOptions } from '../../src/core/run/plan.ts';
import type { StoredRuns } from '../../src/core/scenario/planted.ts';
import { buildListing, type LinePart, type ListingLine } from '../../src/core/text/listing.ts';
import { fromRoot } from '../run.mjs';
import { code, table } from './markdown.ts';

type Pack = (typeof packs)[number];
type Thresholds = Readonly<Record<string, Threshold>>;

/** The event at which each verdict is violated, by scenario. A test compares this record with the runs. */
type Violations = Readonly<Record<string, Readonly<Record<string, { readonly event: number }>>>>;

const storedRunsByPack = new Map<Pack, StoredRuns | undefined>();
for (const pack of packs) storedRunsByPack.set(pack, (await pack.storedRuns?.())?.storedRuns);

const PAGES = [
  { file: 'README.md', part: 'listing', write: writeListing },
  { file: 'planted-bugs.md', part: 'planted bugs', write: writePlantedBugs },
];

/** The text of each page, by its path. */
export function protocolPages(): Readonly<Record<string, string>> {
  const pages: Record<string, string> = {};
  for (const pack of packs) {
    for (const { file, part, write } of PAGES) {
      const path = `src/protocols/${pack.definition.id}/${file}`;
      pages[path] = replacePart(path, part, write(pack));
    }
  }
  return pages;
}

function replacePart(path: string, part: string, content: string): string {
  const text = readFileSync(fromRoot(path), 'utf8');
  const opening = `<!-- generated: ${part} -->`;
  const closing = '<!-- end -->';
  const start = text.indexOf(opening);
  const end = text.indexOf(closing, start);
  if (start < 0 || end < 0)
    throw new Error(`expected ${opening} and ${closing}, found no such pair in ${path}`);
  return `${text.slice(0, start)}${opening}\n\n${content}\n\n${text.slice(end)}`;
}

/** One table for each section, and one for the details. The page's search finds rules in these tables. */
function writeListing(pack: Pack): string {
  const { sections, details } = buildListing(pack.definition);
  const thresholds = findThresholds(pack);
  const firstSource = sections[0]?.lines[0]?.sources[0] ?? '';
  const [, paper = 'Source'] = /^(.+?),? (?:§|lines? |Algorithm )/.exec(firstSource) ?? [];
  // The head of the column names the protocol's paper, so a row gives only the place in it.
  const toRow = (line: ListingLine): string[] => [
    writeLine(line, thresholds),
    writeSources(line.sources).replaceAll(`${paper}, `, '').replaceAll(`${paper} `, ''),
  ];
  return [...sections, { title: 'Selected details', lines: withoutEarlierDetails(pack, details) }]
    .map(({ title, lines }) => table([title, paper], lines.map(toRow)))
    .join('\n\n')
    .trimEnd();
}

/** A detail that several protocols share stands only in the manual of the first one. */
function withoutEarlierDetails(pack: Pack, details: readonly ListingLine[]): readonly ListingLine[] {
  const earlier = packs
    .slice(0, packs.indexOf(pack))
    .flatMap(({ definition }) => buildListing(definition).details)
    .map((line) => writeLine(line, {}));
  return details.filter((line) => !earlier.includes(writeLine(line, {})));
}

/** Several rules of a line may cite the same work, which is then named once with all their places. */
function writeSources(sources: readonly string[]): string {
  const places = new Map<string, readonly string[]>();
  for (const source of sources) {
    const [, work = source, rest] = /^([A-Z][^§\d]*\d+,? )([^;(]+)$/.exec(source) ?? [];
    places.set(work, [...(places.get(work) ?? []), ...(rest?.split(', ') ?? [])]);
  }
  return [...places].map(([work, cited]) => work + [...new Set(cited)].join(', ')).join('; ');
}

function writeLine({ when, action }: ListingLine, thresholds: Thresholds): string {
  const write = (parts: readonly LinePart[]): string =>
    parts.map((part) => writePart(part, thresholds)).join('');
  return when.length === 0 ? write(action) : `**When** ${write(when)}, ${write(action)}`;
}

function writePart(part: LinePart, thresholds: Thresholds): string {
  // A threshold stands before a noun.
  if (part.kind === 'threshold')
    return thresholds[part.name]?.formula.replace(/majority$/, 'majority of the') ?? code(part.name);
  return part.kind === 'code' ? code(part.text) : part.text;
}

/** The formulas are those for the cluster of the protocol's first scenario. */
function findThresholds({ definition, scenarios }: Pack): Thresholds {
  const first = findScenario(scenarios[0]?.id ?? '', known);
  if (first === null) throw new Error(`expected a first scenario of ${definition.id}, found none`);
  const { replicas } = first.protocol;
  const faults = definition.cluster.faultsOf(replicas);
  const options = resolveOptions(first, definition);
  return definition.thresholds?.({ replicas, faults, options }) ?? {};
}

function writePlantedBugs(pack: Pack): string {
  const { definition, scenarios, plantedBugs } = pack;
  const record = fromRoot(`src/protocols/${definition.id}/test/fixtures/planted-bugs.json`);
  const violations: Violations = existsSync(record) ? JSON.parse(readFileSync(record, 'utf8')) : {};
  const linkToRun = (text: string, id: string): string =>
    `<a data-page="${questionHash(definition.id, id, 0)}">${text}</a>`;
  const rows = Object.entries(definition.bugs).map(([name, bug]) => {
    const run = plantedBugs.find(({ protocol }) => protocol.bugs?.includes(name));
    const [id = ''] = bug.title.split(':');
    const effect = [bug.instead, bug.why, bug.coveredBy].filter(Boolean).join(' ');
    const stored = storedRunsByPack.get(pack)?.[name];
    const withoutScenario = stored ? `${stored.violated}, in a stored run` : 'none known';
    const violated = run ? writeViolations(violations[run.id]) : withoutScenario;
    const other = scenarios.find(({ protocol }) => protocol.bugs?.includes(name));
    const also = other?.until?.violated
      ? `; in ${linkToRun(code(other.id), other.id)}, ${other.until.violated}`
      : '';
    const runId = run?.id ?? (stored ? name : other?.id);
    const bugCell = runId === undefined ? code(name) : linkToRun(code(name), runId);
    return [id, bugCell, effect, violated + also] as const;
  });
  rows.sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }));
  return table(['id', 'bug', 'what happens with it', 'violated'], rows);
}

function writeViolations(violations: Violations[string] = {}): string {
  const inOrder = Object.entries(violations).sort(([, a], [, b]) => a.event - b.event);
  return inOrder.map(([verdict, { event }]) => `${verdict}@${event}`).join(', ') || 'none';
}
