/**
 * Remembers which rules the learner has met and missed in this browser. If storage is absent, full or
 * forbidden, they last only for this visit. Each tab also remembers its place in a round.
 */
import * as v from 'valibot';
import { readJson, tabStorage, tryWrite } from '../../../app/store/state/web-storage.ts';
import { type RuleRecord, ruleRecordSchema } from '../../course/path/model/progress.ts';
import { load, save } from '../../course/path/ui/stored.ts';
import { DECISIONS } from '../model/round.ts';

const KEY = 'quorumscope.practice.1';

let unsaved: readonly RuleRecord[] | null = null;

/** The rule that was answered last comes last. Storage is read each time, because of other tabs. */
export function practiceProgress(): readonly RuleRecord[] {
  const stored = load(KEY);
  return unsaved ?? (Array.isArray(stored) ? stored.filter((entry) => v.is(ruleRecordSchema, entry)) : []);
}

export function noteRule(id: string, isRight: boolean): void {
  const { right = 0, wrong = 0 } = practiceProgress().find((record) => record.id === id) ?? {};
  mergePracticeProgress([
    { id, right: right + Number(isRight), wrong: wrong + Number(!isRight), isMissed: !isRight },
  ]);
}

/** Of two records of a rule, the one with more answers stays. So a second import changes nothing. */
export function mergePracticeProgress(more: readonly RuleRecord[]): void {
  const records = new Map(practiceProgress().map((record) => [record.id, record]));
  for (const record of more) {
    const here = records.get(record.id);
    if (here !== undefined && here.right + here.wrong >= record.right + record.wrong) continue;
    records.delete(record.id);
    records.set(record.id, record);
  }
  const all = [...records.values()];
  unsaved = save(KEY, all) ? null : all;
}

/** The ids of a protocol's missed rules. The one that has waited longest comes first. */
export function missedRules(protocol: string): readonly string[] {
  return practiceProgress().flatMap(({ id, isMissed }) =>
    isMissed && id.startsWith(`${protocol}/`) ? id : [],
  );
}

const index = v.pipe(v.number(), v.integer(), v.minValue(0));
const placeSchema = v.object({ answers: v.pipe(v.array(index), v.maxLength(DECISIONS)), at: index });
type RoundPlace = v.InferOutput<typeof placeSchema>;

/** The answers to the round with this address, and the decision that was last on the screen. */
export function loadPlace(hash: string): RoundPlace {
  const stored = readJson(KEY + hash, tabStorage);
  return v.is(placeSchema, stored) && stored.at <= stored.answers.length ? stored : { answers: [], at: 0 };
}

export function savePlace(hash: string, place: RoundPlace): void {
  tryWrite(() => tabStorage.setItem(KEY + hash, JSON.stringify(place)));
}
