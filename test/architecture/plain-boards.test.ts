/** The build preloads less for a protocol with a plain board, and takes their list from a generated file. */
import { expect } from 'vitest';
import { builtIn } from '../../src/assembly/protocols.ts';
import { plainKindOf } from '../../src/session/board/board-of.ts';
import { syncGenerated, testGenerated } from '../support/generated.ts';

testGenerated('the list of plain boards is current', () => {
  const fresh = Object.keys(builtIn).filter((id) => plainKindOf(builtIn[id]) !== null);
  const text = `[${fresh.map((id) => `"${id}"`).join(', ')}]\n`;
  const stored = JSON.parse(syncGenerated('scripts/page/plain-boards.json', text));
  expect(stored.filter((id) => id in builtIn)).toEqual(fresh);
});
