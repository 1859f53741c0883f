/** The three ways to a class: a link, a package for a course site, and the page for a server of one's own. */

import { type ReactElement, useId } from 'react';
import * as v from 'valibot';
import { useEntryState } from '../../../../app/routes/kept.ts';
import { fileName } from '../../../../app/widgets/download.ts';
import { NumberEntry } from '../../../../app/widgets/fields/number-entry.tsx';
import { challenges } from '../../../course/challenges/ui/built-in.ts';
import { forStudents } from '../../../course/path/model/custom-file.ts';
import { hashOfFile } from '../../../course/path/model/file-link.ts';
import { allDrafts } from '../../../course/path/ui/drafts.ts';
import { routes } from '../../../course/path/ui/routes.ts';
import { studentsHash } from '../../keys/model/links.ts';
import { ToolCard, ToolCommand } from '../../tools/ui/tool-screen.tsx';
import type { Material } from '../model/material.ts';
import { listSiteSettings } from '../model/settings.ts';
import { SaveZip } from './save-zip.tsx';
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
      {kind === 'homework' && <p>To try a student’s bank, open the link and type their name.</p>}
      {editable !== undefined && (
        <a
          className="link"
          href={`data:text/plain;charset=utf-8,${encodeURIComponent(editable)}`}
          download={wholeFileName(material)}
        >
          {kind === 'homework' ? 'Download its file' : 'Download its file to edit it'}
        </a>
      )}
      {!material.isBuiltIn && kind !== 'homework' && (
        <a
          className="link"
          href={`data:text/plain;charset=utf-8,${encodeURIComponent(forStudents(text))}`}
          download={studentsFileName(material)}
        >
          Download the students’ copy, without solutions or notes
        </a>
      )}
    </ToolCard>
  );
}

function wholeFileName({ id, kind }: Material): string {
  return `${id}.${kind}.txt`;
}

function studentsFileName({ kind }: Material): string {
  return `for-students.${kind}.txt`;
}

/** The editor's link holds only the students' copy. A teacher who went on with that would lose the rest. */
function findEditableText({ kind, text, isBuiltIn }: Material): string | undefined {
  if (kind === 'round') return undefined;
  if (isBuiltIn || kind === 'homework' || text !== forStudents(text)) return text;
  return allDrafts().find((draft) => forStudents(draft.text) === text)?.text;
}

function materialHash(
  { id, kind, text, isBuiltIn, personal }: Material,
  seed: number | undefined,
): string | null {
  if (kind === 'round' || kind === 'homework') return personal ? studentsHash(personal) : null;
  if (!isBuiltIn || kind === 'course') return hashOfFile(forStudents(text), kind);
  if (kind === 'lesson') return routes.lesson.hash({ lesson: id });
  return routes.challenge.hash({ id, seed, homework: 1 });
}

/** A teacher's own material is named by the file that the page offers for it. */
function nameForCommand(material: Material): string {
  const { id, kind, isBuiltIn, personal } = material;
  // With its id alone, the command would make another key.
  if (kind === 'round' && personal) return `"${studentsHash(personal)}"`;
  if (isBuiltIn) return id;
  return findEditableText(material) === undefined ? studentsFileName(material) : wholeFileName(material);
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
        material={material}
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
      <ToolCommand>scorm {nameForCommand(material)}</ToolCommand>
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
      <SaveZip label="Save the page as a zip" name="quorumscope.zip" />
      <ToolCommand>zip</ToolCommand>
    </ToolCard>
  );
}
