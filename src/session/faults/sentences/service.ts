/** The calls that list the faults of the open run as sentences, and change or remove one of them. */
import { listFaults, type RunFault } from '../../branches/without/faults.ts';
import { readScript } from '../../branches/without/script-faults.ts';
import {
  type FaultEdit,
  type FaultOptions,
  type FaultSentences,
  NO_SENTENCES,
  sentenceText,
} from '../../frames/fault-sentence.ts';
import { shownAt } from '../../local-view/shown.ts';
import { defineCall, type Moved, type Problem } from '../../open/call.ts';
import type { OpenSession } from '../../open/open-session.ts';
import { changeFault } from './edit.ts';
import { listSentences, readSentence } from './read.ts';
import { NOTHING_AFFECTED, type Option, type Sentence } from './sentence.ts';

const UNKNOWN: Problem = { problem: 'a single replica does not know the faults: press “What is true” first' };
const GONE: Problem = { problem: 'that fault has changed in the meantime, so choose again' };

export const sentenceService = (session: OpenSession) => ({
  faultSentences: defineCall({
    full: (withPrepared: boolean): Promise<FaultSentences> => listSentences(session, withPrepared),
    local: () => NO_SENTENCES,
  }),
  /** The options of one choice in a sentence. */
  faultOptions: defineCall({
    async full(cursor: number, id: string, choice: string): Promise<FaultOptions> {
      const fault = listFaults(session.run).find((candidate) => candidate.id === id);
      const sentence = fault && (await readSentence(session, session.within(cursor), fault));
      const options = await listOptions(sentence, choice);
      return {
        affected: sentence?.affected ?? NOTHING_AFFECTED,
        options: options.map(({ actions: _actions, ...option }) => option),
      };
    },
    local: () => ({ affected: NOTHING_AFFECTED, options: [] }),
  }),
  editFault: defineCall({
    full: (cursor: number, edit: FaultEdit) => editFault(session, session.within(cursor), edit),
    local: () => UNKNOWN,
  }),
  removeFault: defineCall({
    full: (cursor: number, key: string) => removeFault(session, session.within(cursor), key),
    local: () => UNKNOWN,
  }),
});

async function listOptions(sentence: Sentence | undefined, name: string): Promise<readonly Option[]> {
  const choice = sentence?.parts.find((part) => typeof part !== 'string' && part.name === name);
  return typeof choice === 'object' ? choice.listOptions() : [];
}

async function editFault(session: OpenSession, cursor: number, edit: FaultEdit): Promise<Moved | Problem> {
  const script = readScript(session.run.session);
  const fault = listFaults(session.run, script).find(({ id }) => id === edit.id);
  if (fault === undefined) return GONE;
  const sentence = await readSentence(session, cursor, fault);
  const option = (await listOptions(sentence, edit.choice)).find(({ label }) => label === edit.label);
  if (option === undefined) return GONE;
  if (option.isSelected && !option.isToggle) return shownAt(session, cursor);
  const words = `“${sentenceText(sentence.parts)}” is changed`;
  return changeFault(session, cursor, {
    from: session.run.session,
    script,
    fault,
    actions: option.actions,
    words,
  });
}

async function removeFault(
  session: OpenSession,
  cursor: number,
  key: RunFault['key'],
): Promise<Moved | Problem> {
  const script = readScript(session.run.session);
  const fault = listFaults(session.run, script).find((candidate) => candidate.key === key);
  // A double click asks twice.
  if (fault === undefined) return shownAt(session, cursor);
  return changeFault(session, cursor, {
    from: session.run.session,
    script,
    fault,
    actions: [],
    words: `${fault.name} is removed`,
  });
}
