/**
 * The addresses of lessons, challenges and courses, and of the tools that write and assign them.
 */
import * as v from 'valibot';
import { defineRoute, matching, wholeNumber } from '../../../../app/routes/route.ts';

const name = matching(/^[a-z0-9-]{1,60}$/, 'a name of small letters, digits and dashes');
const seed = wholeNumber(10);
/** The compressed text of a teacher's own lesson, challenge or course. */
const file = v.string();

/** Takes the place of a lesson's id in the speaker's address, for a lecture in the sandbox. */
export const SANDBOX_LECTURE = 'sandbox';

/** The engine checks whether a lesson, a step or a challenge exists. */
export const routes = {
  /**
   * `step` is the id of a step, and `line` a line of its proof. `n` is the number of replicas. `choice`,
   * `guess` and `ran` are the cue of a presented lesson, and `speaker` names the window that a second one
   * drives.
   */
  lesson: defineRoute(
    '/lesson/:lesson/:step?',
    v.strictObject(
      {
        lesson: name,
        step: v.optional(wholeNumber(3)),
        n: v.optional(wholeNumber(3)),
        seed: v.optional(seed),
        present: v.optional(v.string()),
        choice: v.optional(wholeNumber(3)),
        beat: v.optional(wholeNumber(3)),
        line: v.optional(wholeNumber(1)),
        guess: v.optional(
          v.pipe(matching(/^-?\d{1,16}(\.\d{1,20})?(e-\d)?$/, 'a number'), v.transform(Number)),
        ),
        did: v.optional(v.string()),
        ran: v.optional(v.string()),
        speaker: v.optional(v.string()),
        handout: v.optional(v.string()),
        file: v.optional(file),
      },
      'only a lesson and a step',
    ),
  ),
  /**
   * The seed chooses the hidden liar. There are no commands, so all learners start from one session. A link
   * from Assign has `homework`.
   */
  challenge: defineRoute(
    '/challenge/:id',
    v.strictObject(
      { id: name, seed: v.optional(seed), file: v.optional(file), homework: v.optional(v.string()) },
      'only an id',
    ),
  ),
  /** The editor, with a draft of this browser. A file or an example becomes a draft. */
  write: defineRoute(
    '/write',
    v.strictObject(
      {
        draft: v.optional(name),
        file: v.optional(file),
        example: v.optional(v.picklist(['lesson', 'challenge', 'course'], 'lesson, challenge or course')),
      },
      'nothing after "write"',
    ),
  ),
  course: defineRoute('/course', v.strictObject({ file }, 'a course in the link')),
  /** What a teacher assigns: a built-in lecture, lesson or challenge, or a file. */
  assign: defineRoute(
    '/assign/:id?',
    v.strictObject({ id: v.optional(name), file: v.optional(file) }, 'only an id'),
  ),
};
