/** The built-in stages, and the stage that an address or a file names. */
import type { NavEntry } from '../../../app/routes/entry.ts';
import { invariant } from '../../../core/kernel/assert.ts';
import { accept, type Checked, refuse, show } from '../../../core/scenario/problem.ts';
import { customId } from '../../course/path/model/custom-file.ts';
import { parseStage, stageForStudents } from '../model/parse-stage.ts';
import type { WorkshopStage } from '../model/stage.ts';
import { decodeStageLink, encodeStageLink } from '../model/stage-link.ts';
import { workshopRoute } from './route.ts';

const texts = import.meta.glob<string>('../stages/*.stage.txt', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export const builtInStages: readonly WorkshopStage[] = Object.values(texts).map((text) => {
  const stage = parseStage(text);
  invariant(stage.ok, 'expected a built-in stage without mistakes');
  return stage.value;
});

export const FREE = 'free';
export const numberedStages = builtInStages.filter(({ id }) => id !== FREE);

export interface OpenedStage {
  readonly stage: WorkshopStage;
  readonly draftKey: string;
  /** The code before the first edit. */
  readonly start: string;
  /** Whose code that is. Only built-in code runs without a click. */
  readonly source: 'built-in' | 'teacher' | 'student';
}

export function openBuiltIn(id: string): Checked<OpenedStage> {
  const stage = builtInStages.find((candidate) => candidate.id === id);
  return stage === undefined
    ? refuse(`expected a stage from 1 to ${numberedStages.length} or "${FREE}", found ${show(id)}`)
    : accept({ stage, draftKey: id, start: stage.start, source: 'built-in' });
}

/** A link never shares a draft with a built-in stage, unless it only names that stage. */
export function openLink(payload: string): Checked<OpenedStage> {
  const link = decodeStageLink(payload);
  if (!link.ok) return link;
  const { stage, code } = link.value;
  const opened = /[\r\n]/.test(stage) ? openCustom(stage) : openBuiltIn(stage);
  if (!opened.ok || code === undefined) return opened;
  return accept({ ...opened.value, draftKey: customId(payload), start: code, source: 'student' });
}

/** The draft follows id and title, so it survives other corrections. See also `findRelatedDrafts()`. */
function openCustom(text: string): Checked<OpenedStage> {
  const read = parseStage(text, { isAssigned: true });
  if (!read.ok) return read;
  const { id, title, start } = read.value;
  return accept({ stage: read.value, draftKey: customId(`${id} ${title}`), start, source: 'teacher' });
}

export function stageHash(stage: WorkshopStage): Checked<string> {
  if (builtInStages.includes(stage)) return accept(workshopRoute.hash({ stage: stage.id }));
  const file = encodeStageLink({ stage: stageForStudents(stage) });
  return file === null
    ? refuse('expected a stage that fits into a link, found a longer one')
    : accept(workshopRoute.hash({ file }));
}

export function stageName(stage: WorkshopStage): string {
  return numberedStages.includes(stage) ? `Stage ${stage.id}: ${stage.title}` : stage.title;
}

/** Goes to the address that carries a teacher's file. Returns the file's mistake, or null. */
export function openStageFile(text: string): { readonly problem: string } | null {
  const stage = parseStage(text);
  const hash = stage.ok ? stageHash(stage.value) : stage;
  if (!hash.ok) return hash;
  location.assign(hash.value);
  return null;
}

export function stageEntry(stage: WorkshopStage): NavEntry {
  return { hash: workshopRoute.hash({ stage: stage.id }), title: stageName(stage), says: stage.headline };
}

export function stageAfter(stage: WorkshopStage): WorkshopStage | undefined {
  return numberedStages.find((other) => stageBefore(other) === stage);
}

export function stageBefore(stage: WorkshopStage): WorkshopStage | undefined {
  return numberedStages[numberedStages.indexOf(stage) - 1];
}
