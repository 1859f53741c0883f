/** The picture `ring and accounts`: its balances, its seats, what it leaves out, and its layout. */
import { expect, it } from 'vitest';
import { playLessonText } from '../../../../../test/support/course.ts';
import { createLetterLookup } from '../../../../app/format/values.ts';
import { seatedVoters } from '../../../../app/stage/glyphs/votes.ts';
import { gapTo, intersects } from '../../../../app/widgets/geometry/boxes.ts';
import { readLesson } from '../../lessons/model/lesson.ts';
import { readRingAccounts } from '../../lessons/service/accounts/accounts.ts';
import { countedVotes } from '../../lessons/ui/accounts/ring-label.tsx';
import { layOutAccounts, splitLabel } from '../../lessons/ui/accounts/ring-layout.ts';
import { playLines, stretchOf } from '../../script/service/script-state.ts';

const LIE = `# Bank
## Lie
scenario: fork-two-colluders
with: {"commands": [], "workload": {"count": 0, "opening": [{"account": 1, "asset": "USD", "amount": "100"}]}}
with: bug no-commit-phase
do: pay 100 USD from account 1 to account 2 by c0
do: pay 100 USD from account 1 to account 3 by c1 with nonce 0
do: make R0 collude {"a": [1, 2], "b": [3], "upTo": 1}
until: R1 has executed slot 1 and R2 has executed slot 1
show: ring and accounts
say: One request is answered, as everybody hears.`;

it('has the balances of each honest replica, and keeps its votes after it has paid', async () => {
  const scene = await playLines(readLesson(LIE).steps[0].scene, null, {});
  const { payments, balances } = readRingAccounts(stretchOf(scene));
  expect(payments).toMatchObject([
    { letter: 'A', payee: 2 },
    { letter: 'B', payee: 3 },
  ]);
  const amounts = balances.map((own) => own.map(({ now }) => Number.parseFloat(now)));
  expect(amounts).toEqual([[], [0, 100, 0], [0, 100, 0], [100, 0, 0]]);
  const frame = scene.run.frame(scene.cursor);
  const telling = { frame, slot: 1, letters: createLetterLookup(frame), keepsVotes: false };
  const seats = frame.replicas.slice(1).map((replica) => seatedVoters(countedVotes(replica, telling).ring));
  expect(seats).toEqual([
    [0, 1, 2],
    [0, 1, 2],
    [0, 3],
  ]);
});

it('shows clients, views and types only in a beat that names them', async () => {
  const [{ before, shot }] = await playLessonText(`${LIE}\nsay: The client needs PREPARE votes of one view.`);
  const details = ['clients', 'views', 'types'];
  expect(before[0].focus.unused).toEqual(expect.arrayContaining(details));
  expect(shot.focus.unused.filter((detail) => details.includes(detail))).toEqual([]);
});

it('leaves out the votes only in a beat about replies', async () => {
  const [{ before, shot }] = await playLessonText(`${LIE}\nsay: The client waits for replies.`);
  expect([before[0], shot].map(({ focus }) => focus.unused.includes('votes'))).toEqual([false, true]);
});

it.each([
  [382, 245],
  [382, 265],
  [450, 460],
  [500, 380],
  [890, 460],
  [1300, 860],
])('keeps labels and replicas apart in %i by %i px', (width, height) => {
  for (const count of [3, 4, 5, 6, 7]) {
    const layout = layOutAccounts(count, 2, width, height);
    const { labels, replicas, level } = layout;
    for (const [id, label] of labels.entries()) {
      const where = `R${id} of ${count}`;
      expect(
        labels.filter((other) => intersects(label, other)),
        where,
      ).toEqual([label]);
      const parts = Object.values(splitLabel(label, replicas[id], layout));
      const gaps = parts.flatMap((part) => replicas.map((at) => gapTo(part, at)));
      expect(Math.min(...gaps), where).toBeGreaterThan(level.glyph / 2 - 1);
    }
  }
});
