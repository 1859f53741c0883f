/** What the page gets from the solver, and how a search is stopped. */

import { afterEach, describe, expect, it, vi } from 'vitest';
import { served } from '../protocols/served.ts';
import '../../../assembly/protocols.ts';
import { service } from '../service.ts';
import { createSolverClient } from '../worker/client.ts';
import { createInquirer } from '../worker/serve.ts';

describe.each(served)('%s', (protocol) => {
  const inquire = createInquirer(() => undefined);
  const firstExample = async () => (await service().situationForm.full(protocol)).examples[0];

  it('gives the first answer without the later ones', async () => {
    const findings = await inquire({ situation: await firstExample(), asked: [], part: 'report' });
    expect(Object.keys(findings.value)).toEqual(['report']);
  });

  it.each(['loss', 'leader'])('answers the first question about a %s, or the chosen one', async (part) => {
    const situation = await firstExample();
    const findings = (await inquire({ situation, asked: ['no-such-question'], part })).value;
    const questions = findings.report.questions.filter(({ topic }) => topic === part);
    expect(findings[part].question).toEqual(questions[0]);
    const asked = [questions.at(-1).id, questions[0].id];
    expect((await inquire({ situation, asked, part })).value[part].question).toEqual(questions.at(-1));
  });

  it('says for every replica or every value whether it can come next', async () => {
    const situation = await firstExample();
    const askLeader = async (asked) => (await inquire({ situation, asked, part: 'leader' })).value;
    const { report, leader } = await askLeader([]);
    const told = leader.overview.length || report.notes.filter((note) => note?.canLead !== undefined).length;
    expect(told).toBe(report.questions.filter(({ topic }) => topic === 'leader').length);
    for (const { id, answer } of leader.overview)
      expect((await askLeader([id])).leader.answer.answer).toBe(answer);
  });

  it('does not give the answer of the situation before', async () => {
    const situation = await firstExample();
    await inquire({ situation, asked: [], part: 'report' });
    const wrong = { ...situation, rows: situation.rows.with(1, ['?!']) };
    expect(await inquire({ situation: wrong, asked: [], part: 'report' })).toMatchObject({
      ok: false,
      place: { row: 1 },
    });
  });
});

describe('the client', () => {
  afterEach(() => vi.useRealTimers());

  /** Its workers answer at once, except that "endless" never ends and "broken" fails. */
  function setUp() {
    vi.useFakeTimers();
    const log = [];
    const inquire = createSolverClient(({ onProgress }) => {
      log.push('start');
      const answer = async (inquiry) => {
        log.push(inquiry);
        onProgress(7);
        if (inquiry === 'broken') throw new Error('stopped');
        return inquiry === 'endless' ? new Promise(() => undefined) : { ok: true, value: inquiry };
      };
      return { calls: { inquire: answer }, close: () => log.push('end') };
    });
    const ask = (inquiry, control = new AbortController()) =>
      inquire(inquiry, control.signal, (tried) => log.push(tried));
    return { log, ask };
  }

  it('ends the worker of a stopped search, skips what is outdated, and answers the latest', async () => {
    const { log, ask } = setUp();
    const controls = [new AbortController(), new AbortController()];
    const replies = [ask('endless', controls[0]), ask('outdated', controls[1]), ask('latest')];
    await vi.runAllTimersAsync();
    expect(log).toEqual(['start', 'endless', 7]);
    for (const control of controls) control.abort();
    await vi.runAllTimersAsync();
    expect(await Promise.all(replies)).toEqual([null, null, { ok: true, value: 'latest' }]);
    expect(log.slice(3)).toEqual(['end', 'start', 'latest', 7]);
  });

  it('keeps a worker that answers, and replaces one that fails', async () => {
    const { log, ask } = setUp();
    await ask('first');
    await expect(ask('broken')).rejects.toThrow();
    await ask('again');
    expect(log).toEqual(['start', 'first', 7, 'broken', 7, 'end', 'start', 'again', 7]);
  });
});
