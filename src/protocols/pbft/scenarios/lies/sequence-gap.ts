/** A primary leaves out a slot, and the view change fills it with a null request. */
import { lieScenario } from './lie-scenario.ts';

export const sequenceGap = lieScenario({
  id: 'lie-sequence-gap',
  title: 'Lie: a slot is left out',
  story: [
    'R0 leads and begins with slot 2. It proposes nothing for slot 1.',
    'The later slots commit, but no request can be executed before slot 1.',
    'After a view change the new leader fills the gap with a null request, and the ' +
      'later slots are executed.',
  ],
  commands: [{ atMs: 0, do: 'behave', replica: 0, as: 'sequence-jump', by: 1 }],
  view: 1,
});
