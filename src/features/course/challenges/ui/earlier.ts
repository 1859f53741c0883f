/** Loads the released texts of a built-in challenge that has changed since. Each is a separate download. */
import { remembered } from '../../../../core/kernel/maps/remembered.ts';
import { type Challenge, readChallenge } from '../model/challenge.ts';

const loaders = import.meta.glob<string>('../../files/earlier/*/*.txt', { query: '?raw', import: 'default' });

/** The newest comes first. A teacher's own challenge has none. */
export const loadEarlierTexts = remembered(({ id }: Challenge): Promise<readonly Challenge[]> => {
  const own = Object.entries(loaders).filter(([path]) => path.split('/').at(-2) === id);
  return Promise.all(own.reverse().map(async ([, load]) => readChallenge({ id, text: await load() })));
});
