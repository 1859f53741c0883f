/** `#/teach/quiz?protocol=raft&kind=rule&count=8`. The seed reveals the answers, so no address has it. */
import * as v from 'valibot';
import { defineRoute, wholeNumber, withDefault, wordAmong } from '../../../../app/routes/route.ts';
import { MAX_QUESTIONS } from '../../../practice/model/quiz.ts';
import { practiceProtocols } from '../../../practice/ui/route.ts';
import { DEFAULT_COUNT } from '../model/formats.ts';

const ids = practiceProtocols.map(({ id }) => id);
const range = `a number from 1 to ${MAX_QUESTIONS}`;
const count = v.pipe(wholeNumber(9), v.minValue(1, range), v.maxValue(MAX_QUESTIONS, range));

const schema = v.object({
  protocol: wordAmong(ids, ids[0] ?? ''),
  kind: wordAmong(['mixed', 'state', 'rule', 'step'], 'mixed'),
  count: withDefault(count, DEFAULT_COUNT),
});

export type QuizSettings = v.InferOutput<typeof schema>;

export const quizRoute = defineRoute('/teach/quiz', schema);
