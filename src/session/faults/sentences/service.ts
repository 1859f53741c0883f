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
import { type Choice, NOTHING_AFFECTED, type Option, offerIf, type Sentence } from './sentence.ts';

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
      const found = findChoice(sentence, choice);
      const options = (await found?.listOptions()) ?? [];
      return {
        affected: sentence?.affected ?? NOTHING_AFFECTED,
        options: options.map(({ actions: _actions, replaces: _replaces, ...option }) => option),
        ...(found?.entry && { entry: found.entry }),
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

function findChoice(sentence: Sentence | undefined, name: string): Choice | undefined {
  return sentence?.parts.filter((part) => typeof part !== 'string').find((part) => part.name === name);
}

async function findOption(choice: Choice | undefined, edit: FaultEdit): Promise<Option | Problem> {
  if ('label' in edit)
    return (await choice?.listOptions())?.find(({ label }) => label === edit.label) ?? GONE;
  if (choice?.entry === undefined) return GONE;
  const { value } = edit;
  const { min, max } = choice.entry;
  if (!(value >= min && value <= max)) return { problem: `expected ${min} to ${max}, found ${value}` };
  const [option] = offerIf(String(value), value === choice.entry.value, choice.enter?.(value) ?? null);
  return option ?? { problem: `expected a number that changes something, found ${value}` };
}

async function editFault(session: OpenSession, cursor: number, edit: FaultEdit): Promise<Moved | Problem> {
  const script = readScript(session.run.session);
  const fault = listFaults(session.run, script).find(({ id }) => id === edit.id);
  if (fault === undefined) return GONE;
  const sentence = await readSentence(session, cursor, fault);
  const option = await findOption(findChoice(sentence, edit.choice), edit);
  if ('problem' in option) return option;
  if (option.isSelected && !option.isToggle) return shownAt(session, cursor);
  const words = `“${sentenceText(sentence.parts)}” is changed`;
  return changeFault(session, cursor, {
    from: session.run.session,
    script,
    fault,
    actions: option.actions,
    replaces: option.replaces,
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
