/**
 * Notices a lie that begins after the liar has already proposed or voted, which explains many failed tries.
 */
import type { ScriptLine } from '../../script/model/lines.ts';
import { claimHolds } from '../../script/service/script-state.ts';
import type { ComposedDeception } from './deceit.ts';
import type { Try } from './state.ts';

/** @param line the act that leads to the deception `after` */
export async function describeLateLie(
  { scene, deceit: before }: Try,
  after: ComposedDeception,
  line: ScriptLine,
): Promise<string | undefined> {
  const [liar] = [...after].find(([id, victims]) => victims.length > (before.get(id)?.length ?? 0)) ?? [];
  if (liar === undefined) return undefined;
  const messages = scene.run.assembly.manifest.messages.filter(
    ({ hue }) => hue === 'proposal' || hue === 'vote1',
  );
  for (const { type } of messages)
    if (await claimHolds(scene, { ...line, text: `R${liar} sends ${type}` }))
      return `R${liar} began its lie too late to change the ${type} that it had already sent.`;
  return undefined;
}
