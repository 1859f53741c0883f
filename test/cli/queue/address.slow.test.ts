/** The address of a queue reaches the queue, and no message. */
import { expect, it } from 'vitest';
import { extractQueueAddress } from '../../../src/cli/queue/address.ts';
import { describeError } from '../../../src/cli/queue/errors.ts';
import { startCommand } from '../../support/cli/command.ts';

const address = 'redis://:SECRET@127.0.0.1:1';
const env = { QUORUMSCOPE_QUEUE: 'redis://127.0.0.1:2' };

/** All that a command or a message gets. */
function seen(args: readonly string[]): string {
  const taken = extractQueueAddress(args, {});
  return taken.ok ? taken.value.args.join(' ') : taken.problem;
}

it.each([
  address,
  'rediss://user:SECRET@host',
  'valkey://SECRET@host',
  'REDIS://:a/SECRET#?%@host',
  'redis://:p@SECRET#x@host',
  'redis:/:SECRET@host',
  'redis//:SECRET@host',
  'redis://:SECRET',
  'redis://host?password=SECRET',
  'tcp://user:12/SECRET@host',
  'http://:SECRET#x@host',
  'https://user:SECRET@host/#/pbft',
  ':SECRET@host',
  'user:SECRET==@host',
  'SECRET@host:6379/2',
])('the password of %s is in no argument', (text) => {
  const places = [
    [text],
    ['work', text],
    ['work', `--url=${text}`],
    ['work', `--queue${text}`],
    ['work', `QUORUMSCOPE_QUEUE=${text}`],
    ['work', '--queue', '--cores', text],
    ['work', '--queue', text, '--queue', text],
    ['swarm', '--seeds', '--queue', text],
    ['run', 'first-light', '--trace', text],
  ];
  expect(places.map(seen).filter((line) => line.includes('SECRET'))).toEqual([]);
});

it('a password with a space is in no argument', () => {
  expect(seen(['work', '--queue', 'redis://:SECRET', 'SECRET@host'])).not.toContain('SECRET');
});

it('a server cannot repeat the password', () => {
  const error = new Error("ERR unknown command 'auth', with args beginning with: 'SECRET' ");
  expect(describeError(error)).not.toContain('SECRET');
});

it.each([
  'nonce-unchecked@1+2',
  'C:\\Users\\me@work\\run.json',
  'runs/redis/12:30@home.json',
  '12:30@home.json',
  'account=Debit: from,to=to@bank',
  'http://127.0.0.1:4173/#/pbft',
  'https://example.org/quorumscope@1/dist/#/pbft',
  'http://[::1]:4173/#/pbft',
  'file:///C:/page/index.html#/pbft',
])('%s stays as it is', (text) => {
  expect(seen(['run', text])).toBe(`run ${text}`);
});

it.each([
  [['swarm', '--queue', address], '--queue', address],
  [['swarm', `--queue=${address}`], '--queue', address],
  [['swarm', '--queue', '--json'], 'QUORUMSCOPE_QUEUE', env.QUORUMSCOPE_QUEUE],
  [['work'], 'QUORUMSCOPE_QUEUE', env.QUORUMSCOPE_QUEUE],
])('%j takes the address from %s', (args, place, text) => {
  expect(extractQueueAddress(args, env)).toMatchObject({ value: { queue: { place, text } } });
});

it('the command line refuses a stray address in one line', async () => {
  const { code, err } = await startCommand(`work ${address}`).ended;
  expect([code, err]).toEqual([2, expect.stringMatching(/^expected .*, at argument 2\n$/)]);
  expect(err).not.toContain('SECRET');
});

it('a swarm without --queue ignores the variable', async () => {
  const swarm = startCommand('swarm --protocol pbft --seeds 1..1', { env: { QUORUMSCOPE_QUEUE: 'none' } });
  // A busy machine also reports its progress there.
  expect(await swarm.ended).toMatchObject({ code: 0, err: expect.not.stringMatching(/expected|queue/i) });
});
