/** Demands that the caption tells every key event. A protocol's fixtures find these without the narrator. */
import type { Digest } from '../../../src/core/kernel/ids.ts';
import { findBlockNames } from '../../../src/core/text/block-names.ts';
import { fixtures } from '../fixtures.ts';
import type { Audit } from './audit.ts';
import type { Delivery } from './captions.ts';
import { blockOnStage, mentions, nameOnStage, readNames, splitSentences } from './reading.ts';
import { recognise, rowOf, tellsCite } from './rule-sentences.ts';
import { ruleName } from './steps.ts';

/** Something that a replica did in one step, and that its protocol exists for. */
export interface KeyEvent {
  readonly name: string;
  /** The values that the caption must name. */
  readonly values?: readonly (Digest | null)[];
  /** Values of which it must name at least one. */
  readonly oneOf?: readonly Digest[];
  /** What the sentence must say, where replica and values do not tell this event from an ordinary one. */
  readonly words?: RegExp;
}

/** @param shown the sentences that the page shows, which need not be the narrator's */
export function checkKeyEvents(delivery: Delivery, shown: readonly string[], audit: Audit): void {
  const { run } = delivery;
  const { manifest } = run.assembly;
  const caption = shown.join(' ');
  // A double spend sums up the change of chain and the undone payment in sentences of its own.
  if (/ vanishes at .* secret chain is longer/.test(caption)) return;
  for (const step of delivery.steps.filter(({ isHonest, isStart }) => isHonest && !isStart)) {
    const { replica, index } = step;
    // After an act, a key rule need not be told again once it has fired before this Deliver's last delivery.
    const since = Math.min(index, delivery.frame.narration?.start ?? 0);
    const keyCites = step.cites.filter((cite) => rowOf(manifest, cite)?.isKey);
    const isOld = (keyCites.length > 0 ? keyCites : step.cites).every((cite) =>
      delivery.past.some((old) => old.index < since && old.cites.some(({ rule }) => rule === cite.rule)),
    );
    if (isOld && run.session.interventions.length > 0) continue;
    const where = (name: string) => `${name} at R${replica} in event ${index}: “${caption}”`;
    for (const event of fixtures[manifest.id].narration.keyEvents(step, delivery.knowledge)) {
      const isTold = shown.some(
        (sentence, at) =>
          mentions(sentence, replica, run) && tells(`${sentence} ${shown[at + 1] ?? ''}`, event, delivery),
      );
      audit.count(`key event: ${event.name}`);
      audit.claim('key event is told', isTold, where(event.name));
    }
    for (const cite of step.cites) {
      const row = rowOf(manifest, cite);
      if (!row?.isKey) continue;
      // A miner that switches chains later in the same delivery is not said to have seen a fork first.
      if (manifest.cluster.work && row.kind === 'step' && switchesLater(delivery, replica, index)) continue;
      // The headline is followed by its cause. That cause assumes all rules, so a planted bug suppresses it.
      const isHeadline = recognise(shown[0], manifest).some((found) =>
        tellsCite(found, cite, step, delivery),
      );
      const needsCause = isHeadline && run.assembly.plan.bugs.length === 0;
      const wanted = splitSentences([row.says, needsCause ? (row.why ?? '') : '']);
      const told = shown
        .flatMap((sentence) =>
          recognise(sentence, manifest).filter(
            ({ position }) => position > 0 || mentions(sentence, replica, run),
          ),
        )
        .filter((found) => tellsCite(found, cite, step, delivery));
      const isTold = wanted.every((_, position) => told.some((found) => found.position === position));
      audit.claim('key rule is told', isTold, where(ruleName(cite)));
    }
  }
}

function switchesLater({ run, steps }: Delivery, replica: number, index: number): boolean {
  const later = steps.filter((step) => step.replica === replica && step.index > index);
  const rows = later.flatMap(({ cites }) => cites.map((cite) => rowOf(run.assembly.manifest, cite)));
  return rows.some((row) => row?.isKey && row.kind !== 'step');
}

/** @param text a sentence and the next one, which gives its cause */
function tells(
  text: string,
  { values = [], oneOf, words = /./ }: KeyEvent,
  { frame, run }: Delivery,
): boolean {
  const isNamed = (digest: Digest | null) => {
    const name = nameOnStage(digest, frame, run);
    const block = blockOnStage(digest, frame);
    if (block !== undefined && findBlockNames(text).includes(block)) return true;
    return name === null || readNames(text).includes(name) || /\d more (values|blocks)/.test(text);
  };
  return words.test(text) && values.every(isNamed) && (oneOf?.some(isNamed) ?? true);
}
