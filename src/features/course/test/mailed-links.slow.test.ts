/** The students' link opens after mail programs and trackers have changed it. */
import { describe, expect, it } from 'vitest';
import { sim } from '../../../../test/support/cli/fake-cli.ts';
import { QUIET } from '../../../../test/support/custom-challenge.ts';
import { isMailed } from '../../../app/routes/features.ts';
import { repairHash } from '../../../core/scenario/links/repair.ts';
import { hashOfFile, textInLink } from '../path/model/file-link.ts';
import { routes } from '../path/ui/routes.ts';

const OWN = hashOfFile(QUIET) ?? '';

const CHANGES: Record<string, (hash: string) => string> = {
  'a tracker': (hash) => `${hash}&utm_source=x`,
  'a second question mark': (hash) => `${hash}?utm_source=x&utm_medium=e%20mail`,
  'escaped ampersands': (hash) => `${hash}&amp;mc_eid=1&amp;fbclid=Iw_A-1&_hsenc=p2`,
  'a tracker in front': (hash) => hash.replace('?', '?gclid=1&'),
  'the end of a sentence': (hash) => `${hash}).`,
  'a closing bracket': (hash) => `${hash}%3E`,
  'a Chinese full stop': (hash) => `${hash}%E3%80%82`,
  'escaped signs': (hash) => `#${encodeURIComponent(hash.slice(1))}`,
  'signs escaped twice': (hash) => hash.replace('?', '%253F').replace('=', '%253D'),
};

const inLines = (end: string) => OWN.replace(/.{70}/g, `$&${end}`);

describe.each(Object.entries(CHANGES))('with %s', (_, change) => {
  it.each([OWN, '#/challenge/stop-progress', '#/lesson/election/2?n=5&seed=7', '#/challenges'])(
    '%#',
    (hash) => expect(repairHash(change(hash), isMailed)).toBe(hash),
  );
});

it.each([
  ['broken into lines', inLines('%0D%0A')],
  ['quoted in an answer', inLines('%20%3E%20')],
  ['as quoted-printable', inLines('=%0A').replace('file=', 'file=3D')],
  ['run into the next word', `${OWN}%20Regards`],
])('a link that is %s gives its file', (_, hash) => {
  const { file } = routes.challenge.read(repairHash(hash, isMailed)).value;
  expect(textInLink(file)).toEqual({ ok: true, value: QUIET });
});

it('other addresses lose only their trackers, and a mistyped word stays', () => {
  for (const hash of ['#/terms?q=f%2B1.', '#3.a_b-?at=4', '#/lesson/a?sead=7', ''])
    expect([repairHash(hash, isMailed), repairHash(`${hash}&utm_source=x`, isMailed)]).toEqual([hash, hash]);
});

it('play takes a link, also inside that of a mail filter, and a course', async () => {
  const { out } = await sim(['play', 'a'], { a: QUIET });
  const wrapped = `https://filter.example/?url=${encodeURIComponent(`https://example.org/${OWN}`)}&data=1`;
  expect(await sim(['play', wrapped])).toMatchObject({ code: 0, out });
  const course = `# Week\n=== lesson\n# L\n## S\nscenario: first-light\nsay: Hello.\n=== challenge\n${QUIET}`;
  const played = await sim(['play', 'c'], { c: course });
  expect([played.code, played.out.includes('Hello.'), played.out.endsWith(out)]).toEqual([0, true, true]);
  expect((await sim(['play', 'c'], { c: course.replace('2 moves', '3 moves') })).code).toBe(1);
  expect((await sim(['play', 'c'], { c: course.replace('crash {it}', 'kill') })).err).toMatch(/line 25 of c/);
});
