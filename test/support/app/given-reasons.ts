/** Plays a scenario as the sandbox does, and collects every reason that a replica gives on the way. */
import { findSource } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { recordedReasons } from '../../../src/session/narration/reasons/recorded.ts';
import { narrated } from './narrated.ts';

/**
 * The reasons hold the names of values in place of their digests.
 * @param scenario a scenario, or the id of one in the catalogue
 */
export async function givenReasons(scenario: object | string, presses: number) {
  const source = typeof scenario === 'string' ? findSource(scenario, known) : scenario;
  const { run, engine, captions } = await narrated(source, presses);
  const end = captions.at(-1).to;
  const { letters = {} } = await engine.frame(end);
  const nameOf = (digest: string) => letters[digest] || run.recording.log.values.letterAt(digest, end) || '';
  const steps = run.recording.slice(0, end).filter(({ kind }) => kind === 'replica');
  const given = steps.flatMap((event) =>
    recordedReasons(run, event).flatMap((reason, index) => {
      if (reason === undefined) return [];
      const { rule, why, because } = event.effects[index];
      return { replica: event.replica, rule: why ?? rule.split('/')[1], because, ...reason };
    }),
  );
  const reasons = JSON.parse(JSON.stringify(given).replace(/[0-9a-f]{64}/g, nameOf));
  return {
    engine,
    captions,
    /** The key events that the narrator tells. */
    keyFacts: captions.flatMap(({ frame }) => frame.narration.facts).filter(({ isKey }) => isKey),
    /** The reasons for a rule or a refusal, in their order. */
    reasonsFor: (rule: string, replica?: number) =>
      reasons.filter((reason) => reason.rule === rule && reason.replica === (replica ?? reason.replica)),
  };
}
