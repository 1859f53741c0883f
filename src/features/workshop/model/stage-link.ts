/** A link into the workshop: to a teacher's stage, or to a student's code at a stage. */
import * as v from 'valibot';
import { decodeLink, encodeLink } from '../../../core/scenario/links/encoding.ts';
import { accept, type Checked, refuse } from '../../../core/scenario/problem.ts';

/** `stage` is the id of a built-in stage, or the text of a stage's file. */
const schema = v.object({ stage: v.string(), code: v.optional(v.string()) });

export type StageLink = v.InferOutput<typeof schema>;

/** What follows `#/workshop?file=`. Null if it would be too long. */
export function encodeStageLink(link: StageLink): string | null {
  return encodeLink(link);
}

export function decodeStageLink(payload: string): Checked<StageLink> {
  const [, kind = '3', data = ''] = /^(\d{1,3})\.(.*)$/.exec(payload) ?? [];
  const decoded = decodeLink(Number(kind), data);
  if ('problem' in decoded) return refuse(decoded.problem.replace('compressed session', 'stage'));
  const read = v.safeParse(schema, decoded.session);
  return read.success ? accept(read.output) : refuse('expected a stage, found something else, in the link');
}
