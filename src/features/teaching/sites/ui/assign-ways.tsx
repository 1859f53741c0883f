/** The three ways to a class: a link, a package for a course site, and the page for a server of one's own. */

import { type ReactElement, useId, useState } from 'react';
import * as v from 'valibot';
import { useEntryState } from '../../../../app/routes/kept.ts';
import { Button } from '../../../../app/widgets/button.tsx';
import { download, fileName } from '../../../../app/widgets/download.ts';
import { NumberEntry } from '../../../../app/widgets/fields/number-entry.tsx';
import { reachesServer } from '../../../../app/widgets/load-failure.ts';
import { encodeLink } from '../../../../core/scenario/links/encoding.ts';
import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { wholeSentence } from '../../../../core/text/names.ts';
import { challenges } from '../../../course/challenges/ui/built-in.ts';
import { forStudents } from '../../../course/path/model/custom-file.ts';
import { hashOfFile } from '../../../course/path/model/file-link.ts';
import { allDrafts } from '../../../course/path/ui/drafts.ts';
import { routes } from '../../../course/path/ui/routes.ts';
import { assignedHash } from '../../../practice/ui/route.ts';
import { homeworkRoute } from '../../banks/ui/route.ts';
import { ToolCard, ToolCommand } from '../../tools/ui/tool-screen.tsx';
import type { Material } from '../model/material.ts';
import { isInScorm, LIST, type PageFiles, pageZip, scormZip } from '../model/packages.ts';
import { listSiteSettings } from '../model/settings.ts';
import { StudentLink } from './student-link.tsx';

const SEEDS = { min: 0, max: 2 ** 32 - 1, decimals: 0 };

export function AsLink({ material }: { readonly material: Material }) {
  const { id, kind, text } = material;
  const [seed, setSeed] = useEntryState(`seed of ${id}`, v.nullable(v.number()), 42);
  const field = useId();
  const hasSeeds = challenges.some((challenge) => challenge.id === id && challenge.seed === 'any');
  const hash = materialHash(material, hasSeeds ? (seed ?? undefined) : undefined);
  const editable = findEditableText(material);
  return (
    <ToolCard figure="link" title="As a link">
      <p>
        Students do not need an account.{' '}
        {kind === 'round'
          ? 'Each student makes six decisions of their own, and sees no answers until you release them.'
          : 'Their progress stays in their browser, and they send you their solutions.'}
      </p>
      {kind === 'challenge' && material.isBuiltIn && (
        <p>
          <strong>Its solution is public, so use it as practice.</strong> If the grade matters, assign{' '}
          <a href="#/assign">personal homework</a>.
        </p>
      )}
      {hasSeeds && (
        <div className="actions">
          <label htmlFor={field}>Seed</label>{' '}
          <NumberEntry id={field} range={SEEDS} value={seed} size={10} onChange={setSeed} />
        </div>
      )}
      {hash !== null && <StudentLink key={hash} hash={hash} />}
      {kind === 'homework' && (
        <p>
          <strong>Keep the link or its file, because you need it for grading.</strong> To try a student’s
          bank, open the link and type their name.
        </p>
      )}
      {editable !== undefined && (
        <a
          className="link"
          href={`data:text/plain;charset=utf-8,${encodeURIComponent(editable)}`}
          download={`${id}.${kind}.txt`}
        >
          {kind === 'homework' ? 'Download its file' : 'Download its file to edit it'}
        </a>
      )}
      {!material.isBuiltIn && kind !== 'homework' && (
        <a
          className="link"
          href={`data:text/plain;charset=utf-8,${encodeURIComponent(forStudents(text))}`}
          download={`for-students.${kind}.txt`}
        >
          Download the students’ copy, without solutions or notes
        </a>
      )}
    </ToolCard>
  );
}

/** The editor's link holds only the students' copy. A teacher who went on with that would lose the rest. */
function findEditableText({ kind, text, isBuiltIn }: Material): string | undefined {
  if (kind === 'round') return undefined;
  if (isBuiltIn || kind === 'homework' || text !== forStudents(text)) return text;
  return allDrafts().find((draft) => forStudents(draft.text) === text)?.text;
}

function materialHash({ id, kind, text, isBuiltIn }: Material, seed: number | undefined): string | null {
  if (kind === 'round') return assignedHash(id);
  if (kind === 'homework') return homeworkRoute.hash({ file: encodeLink(text) ?? '' });
  if (!isBuiltIn || kind === 'course') return hashOfFile(forStudents(text), kind);
  if (kind === 'lesson') return routes.lesson.hash({ lesson: id });
  return routes.challenge.hash({ id, seed, homework: 1 });
}

export function AsScorm({ material }: { readonly material: Material }) {
  const { id, kind, title, isBuiltIn } = material;
  return (
    <ToolCard figure="grades" title="For a course site">
      <p>
        Upload the package as SCORM 1.2.{' '}
        {kind === 'round'
          ? 'The site stores each student’s answers.'
          : 'The site stores each student’s score and progress, and the moves of about ten challenges.'}
      </p>
      <SaveZip
        label="Save the SCORM package"
        name={`${fileName(isBuiltIn ? id : title, 'scorm')}.zip`}
        needs={isInScorm}
        make={(page) => scormZip(page, material)}
      />
      {kind === 'round' ? (
        <p className="hint">
          <strong>The site gets no score, which students could read.</strong> Export its data, and{' '}
          <a href="#/teach/grade">grade the answers</a>.
        </p>
      ) : (
        <p className="hint">
          <strong>A student can forge the score that a browser reports.</strong> If the grade matters, export
          the site’s data and <a href="#/teach/grade">grade the moves again</a>.
        </p>
      )}
      <ToolCommand>scorm {isBuiltIn ? id : `mine.${kind}.txt`}</ToolCommand>
    </ToolCard>
  );
}

export function SiteSettings({ kind }: Pick<Material, 'kind'>): ReactElement {
  return (
    <section className="surface box">
      <h2>Settings to change when you add the package to Moodle</h2>
      <dl className="cards large">
        {listSiteSettings(kind).map(({ name, value, reason }) => (
          <div key={name} className="inset">
            <dt>
              {name}: <strong>{value}</strong>
            </dt>
            <dd className="muted">{reason}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

export function WholePage() {
  return (
    <ToolCard figure="site" title="For a closed network">
      <p>
        One zip contains the whole page with all its lessons and labs. You can unpack it on any web server,
        and it never contacts another host.
      </p>
      <SaveZip label="Save the page as a zip" name="quorumscope.zip" make={(page) => accept(pageZip(page))} />
      <ToolCommand>zip</ToolCommand>
    </ToolCard>
  );
}

interface SaveZipProps {
  readonly label: string;
  readonly name: string;
  readonly needs?: (path: string) => boolean;
  readonly make: (page: PageFiles) => Checked<Uint8Array<ArrayBuffer>>;
}

const PACKING = 'Packing …';

function SaveZip({ label, name, needs = () => true, make }: SaveZipProps) {
  const [said, say] = useState('');
  const save = async () => {
    if (said === PACKING) return;
    say(PACKING);
    const page = await pageFiles(needs);
    const zip = page.ok ? make(page.value) : page;
    if (!zip.ok) return say(wholeSentence(zip.problem));
    download(name, new Blob([zip.value], { type: 'application/zip' }), '');
    say(`The size of ${name} is ${(zip.value.length / 1e6).toFixed(1)} MB.`);
  };
  return (
    <div className="actions">
      <Button onClick={save}>{label}</Button>
      <p role="status">{said}</p>
    </div>
  );
}

/**
 * Fetches the files of this page from its own server. Each must have the digest that the build has listed.
 */
async function pageFiles(needs: (path: string) => boolean): Promise<Checked<PageFiles>> {
  try {
    const list = await fetchBytes(LIST, '');
    const digests: Readonly<Record<string, string>> = JSON.parse(new TextDecoder().decode(list));
    const files = Object.entries(digests)
      .filter(([path]) => needs(path))
      .map(async ([path, digest]) => [path, await fetchBytes(path, digest)] as const);
    return accept(new Map([...(await Promise.all(files)), [LIST, list]]));
  } catch {
    if (!(await reachesServer()))
      return refuse('there is no connection to the server, so try again once you are online');
    return refuse('some files of this page are missing or changed on the server, so use the command below');
  }
}

async function fetchBytes(path: string, integrity: string): Promise<Uint8Array> {
  const answer = await fetch(`./${path}`, { integrity, cache: 'no-cache' });
  return new Uint8Array(await answer.arrayBuffer());
}
