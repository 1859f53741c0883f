/** The built manual: its links, each screen's help and the search. */
import { posix } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { isKept } from '../../../scripts/offline.mjs';
import { buildManual } from '../../../scripts/page/manual/site.mjs';
import { parseManualHash } from '../../../src/app/manual/address.ts';
import { findHelpPage } from '../../../src/app/manual/help.ts';
import { labPages } from '../../../src/app/routes/features.ts';
import { abouts } from '../../../src/app/routes/protocols.ts';
import { questionHash } from '../../../src/app/routes/scenario-hash.ts';
import { SCREEN_FACTS, screenForHash } from '../../../src/app/routes/screens.ts';
import { listManualPlaces } from '../../../src/app/shell/search/manual-places.ts';
import { createSearch } from '../../../src/app/shell/search/ranking.ts';
import { isInScorm } from '../../../src/features/teaching/sites/model/packages.ts';
import { listRuns } from '../../../src/session/questions/prepared-runs.ts';
import { isInDeletedPack } from '../../architecture/docs/markdown.ts';
import { filesBelow } from '../../architecture/source.ts';

type Manual = ReturnType<typeof buildManual>;

function read({ files }: Manual, name: string) {
  return JSON.parse(String(gunzipSync(files.get(`manual/${name}.bin`))));
}

function findDeadLinks(manual: Manual): string[] {
  const ids = Object.keys(read(manual, 'contents').titles);
  const pages = new Map<string, string>(ids.map((id) => [id, read(manual, `pages/${id}`).html ?? '']));
  const published = filesBelow('public', ['']);
  const isAlive = (link: string) => {
    if (/^#\/(?!manual)/.test(link)) return screenForHash(link) !== 'unknown';
    if (!link.startsWith('#')) return manual.files.has(link) || published.includes(`public/${link}`);
    const { id, part } = parseManualHash(link);
    return pages.get(id)?.includes(part === undefined ? '' : `data-part="${part}"`);
  };
  return [...pages].flatMap(([id, html]) =>
    [...html.matchAll(/ (?:href|src)="(?!https?:|mailto:|#\/")([^"]*)"/g)]
      .filter(([, link]) => !isAlive(link))
      .map(([, link]) => `${id}: ${link}`),
  );
}

describe('the real manual', () => {
  const manual = buildManual();
  const ids = Object.keys(read(manual, 'contents').titles);

  it('has no dead link, and no HTML that the site cannot show', () => {
    // Whoever deletes a lab or a protocol need not edit the documents that mention it.
    const isExcused = (problem: string) => {
      const [, from = '', href = ''] = /^(.+): expected a link to a file, found "(.+)"$/.exec(problem) ?? [];
      return isInDeletedPack(posix.join(posix.dirname(from), href));
    };
    expect(manual.problems.filter((problem) => !isExcused(problem))).toEqual([]);
    expect(findDeadLinks(manual)).toEqual([]);
  });

  it('has every document', () => {
    const documents = [...filesBelow('docs', ['.md']), ...filesBelow('src/features', ['.md'])].filter(
      (path) => /\bdocs\//.test(path) && !path.endsWith('README.md'),
    );
    const expected = [
      ...documents.map((path) => path.replace(/^.*\bdocs\/|\.md$/g, '')),
      'readme',
      'changelog',
    ];
    expect(expected.filter((id) => !ids.includes(id))).toEqual([]);
  });

  it('has the help of every screen, lab and protocol', () => {
    const own = [...labPages.keys(), ...abouts.keys()].map((name) => findHelpPage(`#/${name}`));
    const pages = [...SCREEN_FACTS.values()].flatMap(({ help }) => help ?? []);
    expect([findHelpPage('#/'), ...pages, ...own].filter((id) => !ids.includes(id))).toEqual([]);
    expect(own.filter((id) => !/^(labs|protocols)\//.test(id))).toEqual([]);
    expect(findHelpPage('#/pbft?part=rules')).toBe('protocols/pbft');
    expect(findHelpPage('#/pbft/primary-crash?at=4')).toBe('experiment/sandbox');
    expect(findHelpPage('#/teach/grade?example')).toBe('teach/grading');
  });

  it.each([...abouts.keys()])('leads to the page of %s, and from each of its bugs to a run', async (id) => {
    const listLinks = (page: string) =>
      [...read(manual, `pages/${page}`).html.matchAll(/href="([^"]*)"/g)].map(([, link]) =>
        link.replaceAll('&amp;', '&'),
      );
    expect(listLinks(`protocols/${id}`)).toContain(`#/${id}`);
    const runs = (await listRuns(id)).filter(({ bug }) => bug !== undefined);
    const links = listLinks(`protocols/${id}/planted-bugs`).filter((link) => link.startsWith(`#/${id}/`));
    const linked = links.map((link) => runs.find((run) => questionHash(id, run.id, 0) === link)?.bug);
    expect(new Set(linked)).toEqual(new Set(runs.map(({ bug }) => bug)));
  });

  it('is whole in the offline copy', () => {
    expect([...manual.files.keys()].filter((path) => !isKept(path))).toEqual([]);
  });

  it('stays out of SCORM packages', () => {
    expect([...manual.files.keys()].filter(isInScorm)).toEqual([]);
  });
});

describe('a small manual', () => {
  const texts = {
    'docs/README.md': '# Manual\n## Group\n- [`A`](a.md#again-1)\n- [Gone](gone.md)',
    'docs/a.md': [
      '# Fruit',
      'Plums are mentioned in [a file](../src/b.ts), and [nowhere](#else).',
      '## Again\n<script>run()</script>',
      '## Again\n| word | meaning |\n|-|-|\n| pear | not a plum |\n| plum | purple |',
      '## Plum trees\n- They grow.\n  - They blossom.',
    ].join('\n\n'),
    'src/b.ts': 'a < b',
  };
  const manual = buildManual((path) => texts[path] ?? null);
  const search = (typed: string) =>
    createSearch(listManualPlaces(read(manual, 'search')))(typed).map(({ hash }) => parseManualHash(hash));

  it('is built in spite of dead links and raw HTML, which it reports', () => {
    expect(manual.problems).toEqual([
      expect.stringContaining('gone.md'),
      expect.stringContaining('<script>'),
    ]);
    expect(findDeadLinks(manual)).toEqual(['a: #/manual/a?part=else']);
    expect(read(manual, 'pages/a').html).not.toContain('<script');
    expect(read(manual, 'contents').groups).toEqual([{ title: 'Group', pages: [{ id: 'a', label: 'A' }] }]);
  });

  it('includes a source file that it links to', () => {
    expect(read(manual, 'pages/files/src/b.ts')).toEqual({ path: 'src/b.ts', text: 'a < b' });
  });

  it('finds a heading first, and otherwise leads to the passage', () => {
    expect(search('plums')).toHaveLength(2);
    expect(search('plums')[0]).toEqual({ id: 'a', part: 'plum-trees' });
    expect(search('ripe purple plum')[0]).toEqual({ id: 'a', part: 'again-1', passage: 'plum · purple' });
  });

  it.each(['blossom', 'Why is it blossoming?', 'bloss', 'blosom'])('understands "%s"', (typed) => {
    expect(search(typed)).toMatchObject([{ id: 'a', part: 'plum-trees' }]);
  });
});
