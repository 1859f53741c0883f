/** What the tasks in the picture share, whatever their tools. */
import type { ScriptState } from '../../script/service/script-state.ts';
import type { Answer, LessonStep } from '../model/lesson.ts';
import type { PlayedAnswer } from '../model/played.ts';
import type { Replay } from './shot.ts';

export interface Task {
  readonly step: LessonStep;
  /** The moment of the question. */
  readonly scene: ScriptState;
  readonly replay: Replay;
}

/** An answer of the file, without the lines whose place the learner's move takes. */
export interface Candidate {
  /** Its place among the played answers. */
  readonly index: number;
  readonly item: Answer;
}

export interface Explained {
  readonly index: number;
  readonly end: ScriptState;
  readonly answer: PlayedAnswer;
}
