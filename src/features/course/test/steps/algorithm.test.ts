/** `show: algorithm` takes the whole listing, or a section that the protocol has. */
import { expect, it } from 'vitest';
import { playLessonText } from '../../../../../test/support/course.ts';

function play(show: string) {
  return playLessonText(`# Rules\n## Read them\nscenario: first-light\nshow: ${show}\nsay: Here they are.`);
}

it.each(['algorithm', 'algorithm The client'])('shows %s', async (show) => {
  expect(await play(show)).toMatchObject([{ shot: { show, focus: null } }]);
});

it('refuses an unknown section at its line', async () => {
  await expect(play('algorithm Mining')).rejects.toThrow(/Mining.*line 4/);
});
