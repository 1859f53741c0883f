/** Model-written exam problems with a stated size, late views or rounds, named leaders and explicit nones. */
import { expect, it } from 'vitest';
import { writeSituationHash } from '../../model/link.ts';
import { printSituation } from '../../model/text.ts';
import { askSituation, loadSolver, parseSituation } from '../../service/ask.ts';
import texts from './turn-texts.json';

it.each(texts.filter(({ expected }) => expected))('answers $lines', async ({ protocol, lines, expected }) => {
  const situation = (await parseSituation(lines.join('\n'), protocol)).value;
  const saved = printSituation(situation, (await loadSolver(protocol)).value);
  expect((await parseSituation(saved)).value).toEqual(situation);
  const linked = (await parseSituation(writeSituationHash(situation))).value;
  const { reachable, facts } = (await askSituation(linked)).value.report;
  const slotOffset = reachable.run?.session.session.scenario.names?.slotOffset;
  expect({
    verdict: reachable.argument ?? reachable.answer,
    replicas: linked.rows.length,
    nextTurn: facts.nextView ?? facts.nextRound,
    nextLeader: facts.nextLeader,
    slot: slotOffset && slotOffset + 1,
  }).toEqual(expected);
});

it.each(texts.filter(({ conflict }) => conflict))(
  'names two lines of $lines',
  async ({ protocol, lines, conflict }) => {
    const { problem } = await parseSituation(lines.join('\n'), protocol);
    expect(problem.match(/(?<=line )\d+/g).map(Number)).toEqual(conflict);
  },
);
