/** Reads the question in the address of the page, and lists what else can be asked. */

import '../../assembly/known.ts';
import { getManifest } from '../../assembly/loaded.ts';
import { protocols } from '../../assembly/protocols.ts';
import { liarsTolerated } from '../../core/kernel/cluster.ts';
import { judgeLiars } from '../../explore/attack/faults.ts';
import { limits } from '../../explore/attack/limits.ts';
import { allowedRanges, readQuestion } from '../../explore/attack/question.ts';
import { defineCall } from '../../session/open/call.ts';
import type { AttackForm } from './types.ts';

export const service = () => ({
  form: defineCall({ full: attackForm, local: 'same' }),
});

const offered = Object.values(protocols).map(({ id, title }) => {
  const { cluster } = getManifest(id);
  // A fork needs two honest replicas, so a protocol that tolerates all others as liars has none too many.
  const [, maxLiars] = allowedRanges(cluster, cluster.least).liars;
  return { id, title, tooMany: Math.min(liarsTolerated(cluster, cluster.least) + 1, maxLiars) };
});

/** An address without parameters asks about one liar too many. The guided search finds that at once. */
function openingForm(): AttackForm {
  const form = attackForm({ protocol: offered[0]?.id ?? '', liars: `${offered[0]?.tooMany}` });
  return { ...form, question: { ...form.question, method: 'guided' } };
}

export function attackForm(parameters: Readonly<Record<string, string>>): AttackForm {
  if (Object.keys(parameters).length === 0) return openingForm();
  const asked = new Map(Object.entries({ protocol: Object.keys(protocols)[0], ...parameters }));
  // A link cannot ask for more memory than a tab should take.
  asked.delete('memory');
  const read = readQuestion({
    value: (name) => asked.get(name) ?? null,
    place: (name) => `"${name}" in the address`,
    memory: limits.pageMb,
  });
  if (!read.ok) return { ...openingForm(), unread: read.problem };
  // The form shows one size, so only that size is searched.
  const question = { ...read.value, sizes: read.value.sizes.slice(0, 1) };
  const manifest = getManifest(question.protocol);
  const { bugs, cluster } = manifest;
  return {
    question,
    asked: parameters,
    unread: null,
    protocols: offered,
    bugs: Object.entries(bugs).map(([id, { title, why }]) => ({ id, title, why })),
    ranges: allowedRanges(cluster, question.replicas),
    tolerated: liarsTolerated(cluster, question.replicas),
    faulty: judgeLiars(manifest, question),
    ...(cluster.work && { byWork: true }),
  };
}
