/** A lesson in which three proposers each propose their own value. */
import { expect, it } from 'vitest';
import { playLessonText } from '../../../../test/support/course.ts';

const own = { electionMs: 5000, backoffMs: 5000, random: false };
const scenario = {
  version: 1,
  id: 'five',
  protocol: { id: 'paxos', replicas: 5, options: { own } },
  workload: { count: 0, clients: 3 },
};

const play = (second: string) =>
  playLessonText(`# Five acceptors
## Three values
scenario: ${JSON.stringify(scenario)}
do: lose every ACCEPT
do: split R0, R3, R4 | R1 | R2
do: R0 proposes A
until: R0 sends ACCEPT
do: split R1, R3, R4 | R0 | R2
do: ${second}
until: R1 sends ACCEPT
do: split R2, R3, R4 | R0 | R1
do: R2 proposes C
until: R2 sends ACCEPT
do: split R0, R3, R4 | R1 | R2
do: time out R3
until: R3 sends ACCEPT
say: ${[0, 1, 2, 3].map((id) => `{value of slot 1 at R${id}}`).join(', ')}.`);

it.each(['R1 proposes B', 'pay 2 USD from account 1 to account 2 by c0 via R1\ndo: time out R1'])(
  '%s',
  async (second) => {
    expect(JSON.stringify(await play(second))).toContain('A, B, C, A.');
  },
);

it.each(['A', 'Z', 'something'])('refuses %s as the name of the second value', async (name) => {
  await expect(play(`R1 proposes ${name}`)).rejects.toThrow(`B, found ${name}`);
});
