/**
 * The stages fit solutions that are written differently: three right and three wrong ones for each, all
 * model-written. CI takes one of each. With `SEARCH=1`, the right ones also face the search, which takes some
 * minutes.
 */
import { afterAll, expect, it } from 'vitest';
import { unload } from '../../../../test/support/cli/custom-protocols.ts';
import { oneOfEach } from '../../../../test/support/suite.ts';
import { judge, readSolutions, readStage, withAttacks } from '../../../../test/support/workshop.ts';

afterAll(unload);

it.each(oneOfEach([...readSolutions()], ([name]) => (process.env.SEARCH ? name : name.split('-', 2).join())))(
  '%s',
  async (name, lines) => {
    const [id, kind] = name.split('-');
    const judgeAt = async (stage, search) => (await judge(stage, lines.join('\n'), search)).status;
    const { text } = readStage(id);
    if (kind === 'wrong') return expect(await judgeAt(text, true)).toBe('failed');
    expect(await judgeAt(text, Boolean(process.env.SEARCH))).toBe('passed');
    // A student carries this code into the next stage, whose second attack must break it.
    const next = id < 8 && readStage(Number(id) + 1);
    if (next) expect(await judgeAt(withAttacks(next.text, next.attacks[1].title), false)).toBe('failed');
  },
  300_000,
);
