/** A teacher chooses what to assign, and gets its link, its file and its SCORM package, or the whole page. */

import { type ReactNode, useState } from 'react';
import * as v from 'valibot';
import { readUserText } from '../../../../app/controls/files/file-kind.ts';
import { entryId } from '../../../../app/routes/history.ts';
import { useTabState } from '../../../../app/routes/kept.ts';
import { useUnread } from '../../../../app/routes/mistake.ts';
import { UnknownAddress } from '../../../../app/routes/unknown-address.ts';
import { useHash, useReadRoute } from '../../../../app/routes/use-route.ts';
import { useAsk } from '../../../../app/store/hooks/use-ask.ts';
import { useEngine } from '../../../../app/store/hooks/use-store.ts';
import { Alert } from '../../../../app/widgets/alert.tsx';
import { EmptyState } from '../../../../app/widgets/empty-state.tsx';
import { FileButton } from '../../../../app/widgets/fields/file-button.tsx';
import { wholeSentence } from '../../../../core/text/names.ts';
import type { EngineApi } from '../../../../engine/engine.ts';
import type { Problem } from '../../../../session/open/call.ts';
import { challenges } from '../../../course/challenges/ui/built-in.ts';
import { firstMistake } from '../../../course/pages/ui/first-mistake.ts';
import { textInLink } from '../../../course/path/model/file-link.ts';
import { isStageFile } from '../../../course/path/model/stage-file.ts';
import { path } from '../../../course/path/ui/built-in.ts';
import { routes } from '../../../course/path/ui/routes.ts';
import { toProblem } from '../../../course/script/model/mistake.ts';
import { isRound } from '../../../practice/model/assigned.ts';
import { assignedRounds } from '../../../practice/ui/route.ts';
import { readHomework } from '../../banks/model/homework.ts';
import { HomeworkSettings } from '../../banks/ui/homework-settings.tsx';
import { encodeHomework, type Personal } from '../../keys/model/links.ts';
import { WithKey } from '../../keys/ui/with-key.tsx';
import { findLecture } from '../../migrations/model/lectures.ts';
import { ToolScreen } from '../../tools/ui/tool-screen.tsx';
import {
  builtInCourse,
  builtInMaterial,
  type Material,
  personalMaterial,
  readCustom,
} from '../model/material.ts';
import { type AssignedStage, AssignStage, assignedStages, readAssignedStage } from './assign-stage.tsx';
import { AsLink, AsScorm, SiteSettings, WholePage } from './assign-ways.tsx';

const builtIn = builtInMaterial(path, challenges, assignedRounds);
const choices = [...builtIn, ...assignedStages];
const OPEN_FILE = 'Open a file of your own';
const GROUPS = {
  homework: 'Personal homework',
  course: 'Units with their challenges',
  lesson: 'Lessons',
  challenge: 'Challenges, as practice',
  round: 'Practice rounds',
  stage: 'Workshop stages',
};

type Assigned = Material | AssignedStage;

/** A teacher's file, and the address at which it was opened. */
interface OpenedFile {
  readonly hash: string;
  readonly material: Assigned;
}

const keptFileSchema = v.nullable(v.object({ entry: v.string(), name: v.string(), text: v.string() }));

export function AssignScreen() {
  const hash = useHash();
  useReadRoute(routes.assign);
  const engine = useEngine();
  const [keptFile, keepFile] = useTabState('assignment', keptFileSchema, null);
  const [opened, setOpened] = useState<OpenedFile | null>(null);
  const [refusal, setRefusal] = useState<string | null>(null);
  const [isReading, setReading] = useState(false);
  const own = opened?.hash === hash ? opened.material : null;
  // After Back or a reload, only the file's text is left.
  const reopened = own === null && keptFile?.entry === entryId() ? keptFile : null;
  const linked = useAsk<Assigned>(`${hash} ${reopened?.name}`, () =>
    reopened ? readMaterial(engine, reopened) : loadMaterial(engine, hash).catch(toProblem),
  );
  const material = own ?? linked.value;
  const problem = own === null ? linked.problem : null;
  useUnread(hash, !linked.loading && problem !== null);
  const open = async (file: File) => {
    setReading(true);
    const content = await readUserText(file);
    const named = { name: file.name, text: content.text };
    const read = content.kind === 'problem' ? { problem: content.text } : await readMaterial(engine, named);
    setReading(false);
    setRefusal('problem' in read ? read.problem : null);
    if ('problem' in read) return;
    setOpened({ hash, material: read });
    keepFile({ entry: entryId(), ...named });
  };
  const choose = (chosen: { id: string } | { file: string }) => {
    setOpened(null);
    keepFile(null);
    setRefusal(null);
    location.replace(routes.assign.hash(chosen));
  };
  const reopen = (earlier: Personal) =>
    choose(isRound(earlier) ? { id: earlier.id } : { file: encodeHomework(earlier) });
  const personalWays = (personal: Personal) => (
    <WithKey key={material?.id} personal={personal} onEarlier={reopen}>
      {(keyed, card) => <Ways material={personalMaterial(keyed)} problem={null} keyCard={card} />}
    </WithKey>
  );
  if (!linked.loading && problem !== null && !hash.includes('?')) return <UnknownAddress />;
  return (
    <ToolScreen
      title="Assign homework"
      says="Choose the material, and then how your class will get it."
      isBusy={linked.loading || isReading}
    >
      <Choice material={material} refusal={refusal} onChoose={(id) => choose({ id })} onOpen={open} />
      {material?.kind === 'homework' && (
        <HomeworkSettings key={material.text} original={material.text}>
          {(text) => personalWays(readHomework(text))}
        </HomeworkSettings>
      )}
      {material?.kind === 'round' && material.personal && personalWays(material.personal)}
      {material?.kind !== 'homework' && material?.kind !== 'round' && (
        <Ways material={material} problem={problem} />
      )}
    </ToolScreen>
  );
}

interface WaysProps {
  readonly material: Assigned | null;
  readonly problem: string | null;
  readonly keyCard?: ReactNode;
}

function Ways({ material, problem, keyCard }: WaysProps) {
  return (
    <>
      <div className="cards large">
        {problem !== null && (
          <div className="surface box">
            <EmptyState isFailure heading={<h2>This cannot be assigned</h2>}>
              {wholeSentence(problem)}
            </EmptyState>
          </div>
        )}
        {material?.kind === 'stage' && <AssignStage key={material.stage.text} stage={material.stage} />}
        {material && material.kind !== 'stage' && <AsLink key={`link ${material.id}`} material={material} />}
        {keyCard}
        {material && material.kind !== 'stage' && (
          <AsScorm key={`${material.id} ${material.personal?.keyHash}`} material={material} />
        )}
        {!keyCard && <WholePage />}
      </div>
      {keyCard && <WholePage />}
      {material && material.kind !== 'stage' && <SiteSettings kind={material.kind} />}
    </>
  );
}

interface ChoiceProps {
  readonly material: Assigned | null;
  /** Why the last file was not opened. */
  readonly refusal: string | null;
  readonly onChoose: (id: string) => void;
  readonly onOpen: (file: File) => void;
}

function Choice({ material, refusal, onChoose, onOpen }: ChoiceProps) {
  return (
    <div className="surface box">
      <div className="actions">
        <label className="teach-field">
          What to assign
          <select
            className="input"
            value={material?.isBuiltIn ? material.id : ''}
            onChange={({ target }) => onChoose(target.value)}
          >
            {!material?.isBuiltIn && <option value="">{material?.title ?? 'Choose …'}</option>}
            {Object.entries(GROUPS).map(([kind, label]) => (
              <optgroup key={kind} label={label}>
                {choices
                  .filter((candidate) => candidate.kind === kind)
                  .map(({ id, title }) => (
                    <option key={id} value={id}>
                      {title}
                    </option>
                  ))}
              </optgroup>
            ))}
          </select>
        </label>
        <FileButton label={OPEN_FILE} aria-label={OPEN_FILE} accept=".txt" onPick={onOpen} />
      </div>
      <Alert text={refusal} />
    </div>
  );
}

/** The problem is a whole sentence that names the file. */
async function readMaterial(
  engine: EngineApi,
  file: { readonly name: string; readonly text: string },
): Promise<Assigned | Problem> {
  const material = isStageFile(file.name, file.text)
    ? readAssignedStage(file.text)
    : await playMaterial(engine, file.text).catch(toProblem);
  return 'problem' in material ? { problem: `${file.name}: ${material.problem}.` } : material;
}

async function loadMaterial(engine: EngineApi, hash: string): Promise<Assigned | Problem> {
  const read = routes.assign.read(hash);
  if (!read?.ok) return { problem: read?.problem ?? '' };
  const { id = builtIn[0]?.id, file } = read.value;
  const unknown = {
    problem: `expected the id of a unit, a lesson, a challenge or a round, found "${id}"`,
  };
  if (file === undefined) {
    const lecture = findLecture(id, path);
    // No list or command has a lecture, so it is offered like a file of the teacher's own.
    if (lecture !== undefined) return { ...builtInCourse(lecture, challenges), isBuiltIn: false };
    return choices.find((material) => material.id === id) ?? unknown;
  }
  const text = textInLink(file);
  return text.ok ? playMaterial(engine, text.value) : text;
}

async function playMaterial(engine: EngineApi, whole: string): Promise<Material | Problem> {
  const { material, files } = readCustom(whole, builtIn);
  for (const { kind, text } of files) {
    const mistake = await firstMistake(engine, kind, text);
    if (mistake !== null) return mistake;
  }
  return material;
}
