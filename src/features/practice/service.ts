/** The calls of practice. They play runs of their own, and do not change the open one. */
import { defineCall } from '../../session/open/call.ts';
import { listPractice } from './service/protocols.ts';
import { drawQuiz } from './service/quiz.ts';
import { drawRound } from './service/round.ts';

export function service() {
  return {
    practiceProtocols: defineCall({ full: listPractice, local: 'same' }),
    practiceRound: defineCall({ full: drawRound, local: 'same' }),
    practiceQuiz: defineCall({ full: drawQuiz, local: 'same' }),
  };
}
