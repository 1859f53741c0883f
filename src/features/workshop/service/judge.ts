/**
 * Judges a student's code at a stage: first by the stored attacks, and then by the search. The page's worker
 * and `grade` both call this, so they give the same verdict.
 */
import { manifestFrom, type ProtocolModule } from '../../../assembly/custom/manifest.ts';
import { CodeTracker, createProtocolError, isMistake } from '../../../assembly/custom/watch.ts';
import { broken } from '../../../core/kernel/assert.ts';
import { isSameData } from '../../../core/kernel/crypto/canonical.ts';
import type { Manifest } from '../../../core/kernel/protocol.ts';
import { sentenceCase, wholeSentence } from '../../../core/text/names.ts';
import { checkFirstRun } from '../../../explore/custom/first-run.ts';
import { createScenario } from '../../../explore/stalls/player.ts';
import { valueNames } from '../../../protocols/kit/small/messages.ts';
import { isSmallProtocol } from '../../../protocols/kit/small/protocol.ts';
import {
  type JudgeRequest,
  judgementLimits,
  type StageCheck,
  type StageJudgement,
} from '../model/judgement.ts';
import { parseStage } from '../model/parse-stage.ts';
import { type StageVerdict, type StoredAttack, stageVerdicts, type WorkshopStage } from '../model/stage.ts';
import { describePass } from '../model/summaries.ts';
import { type JudgeThread, judgeOnThreads, type OnProgress } from '../schedule.ts';
import { buildReplay } from './diagram.ts';
import { listDecisions, listWaiting, untilException } from './facts.ts';
import type { StageRun } from './run.ts';
import { listSearchParts, registerForPlayer } from './stage-search.ts';
import { fieldKind, playAttack } from './stored-attack.ts';

interface LoadedDraft {
  readonly module: ProtocolModule;
  readonly stage: WorkshopStage;
  readonly manifest: Manifest;
  readonly watch: CodeTracker;
}

const THROWS = 'The code throws an error';
const unplayed = { status: 'waiting', verdict: null, headline: '', replay: null } as const;
const searchCheck = { ...unplayed, kind: 'search', title: 'Search' } as const;

/** Does all the work in this thread. */
export function judgeStage(
  module: ProtocolModule,
  request: JudgeRequest,
  onProgress: OnProgress,
): Promise<StageJudgement> {
  return judgeOnThreads(request, createJudge(module, request), () => [], onProgress);
}

/** It registers the code as this thread's custom protocol, so a thread judges one file at a time. */
export function createJudge(module: ProtocolModule, request: JudgeRequest): JudgeThread {
  return async (part, onProgress) => {
    try {
      // What the code and the checks of its purity remember must not depend on the thread's earlier jobs.
      const draft = loadDraft(module, request);
      if (part === null) return await judgeStored(draft, request, onProgress);
      return await judgePart(draft, part, onProgress);
    } catch (error) {
      if (!isMistake(error)) throw error;
      const { problem = error.message, place } = error;
      const summary = wholeSentence(problem).slice(0, judgementLimits.text);
      return { status: 'mistake', summary, line: place?.line ?? null, checks: [], runs: 0 };
    }
  };
}

function loadDraft(module: ProtocolModule, request: JudgeRequest): LoadedDraft {
  const parsed = parseStage(request.stage, { isAssigned: true });
  if (!parsed.ok) throw createProtocolError(`${parsed.problem} of the stage`);
  const stage = parsed.value;
  const watch = new CodeTracker(module);
  watch.isSmall = true;
  const { solves, replicas, liars } = stage;
  const small = { solves, replicas, tolerates: liars > 0 ? 'liars' : 'crashes' } as const;
  const manifest = manifestFrom({ ...module, demands: { must: stage.verdicts, small } }, watch);
  if (!isSmallProtocol(manifest)) throw watch.mistake('expected a call of protocol, found defineProtocol', 1);
  return { module, stage, manifest, watch };
}

async function judgeStored(
  { module, stage, manifest, watch }: LoadedDraft,
  request: JudgeRequest,
  onProgress: OnProgress,
): Promise<StageJudgement> {
  registerForPlayer(manifest);
  const stored = stage.attacks.map(({ title }): StageCheck => ({ ...unplayed, kind: 'stored', title }));
  function report(
    status: StageJudgement['status'],
    summary: string,
    search: StageCheck['status'],
  ): StageJudgement {
    const searches = stage.budget > 0 ? [{ ...searchCheck, status: search }] : [];
    return { status, summary, line: null, runs: 0, checks: [...stored, ...searches] };
  }
  for (const [at, attack] of stage.attacks.entries()) {
    if (at !== (request.record ?? at)) continue;
    stored[at] = withFit(
      await checkAttack(stage, attack, manifest, watch),
      attack,
      listMissingTypes(stage, manifest),
    );
    if (stored[at].headline === THROWS) return toMistake(stored[at]);
    onProgress(report('running', 'The stored attacks are running.', 'waiting'));
  }
  const failed = stored.find(({ status }) => status === 'failed');
  if (failed) return report('failed', `${failed.headline} in “${failed.title}”.`, 'skipped');
  if (request.record !== undefined) return report('passed', 'The code withstood this attack.', 'skipped');
  checkMessages(stage, manifest, module, watch);
  await checkFirstRun(
    createScenario(
      manifest.id,
      Array.from({ length: stage.replicas }, (_, id) => id % 2),
    ),
  );
  const summary = describePass(stage, null);
  if (!request.search || stage.budget === 0) return report('passed', summary, 'skipped');
  return { ...report('passed', summary, 'waiting'), parts: listSearchParts(stage, manifest).length };
}

async function judgePart(
  { stage, manifest }: LoadedDraft,
  part: number,
  onProgress: OnProgress,
): Promise<StageJudgement> {
  const search =
    listSearchParts(stage, manifest)[part] ?? broken(`expected a part of the search, found ${part}`);
  let progress: StageJudgement = { status: 'running', summary: '', line: null, checks: [], runs: 0 };
  const found = await search((runs) => {
    progress = { ...progress, runs };
    onProgress(progress);
  });
  if (found === null) {
    const headline = 'The search found no attack';
    return { ...progress, status: 'passed', checks: [{ ...searchCheck, status: 'passed', headline }] };
  }
  const check = { ...searchCheck, ...toResult(stage, found.run, found.verdict) };
  if (check.headline === THROWS) return toMistake(check);
  const summary = `${check.headline} in a run that the search found.`;
  return { ...progress, status: 'failed', summary, checks: [check] };
}

/** Shows the first inputs that fail, or else the first of all. */
async function checkAttack(
  stage: WorkshopStage,
  attack: StoredAttack,
  { id }: Manifest,
  watch: CodeTracker,
): Promise<StageCheck> {
  const play = (inputs: readonly number[]) => playAttack(attack, id, inputs, watch);
  const [first = [], ...others] = attack.inputs;
  let shown = await play(first);
  const holds = ({ run, verdict }: typeof shown): boolean => verdict === null && run.exceptions.size === 0;
  for (const inputs of others) {
    const next = holds(shown) ? await play(inputs) : shown;
    if (!holds(next)) shown = next;
  }
  const check = {
    kind: 'stored',
    title: attack.title,
    ...toResult(stage, shown.run, shown.verdict),
  } as const;
  const isOutgrown = shown.hasBoundedTimers && check.verdict === 'termination';
  return isOutgrown ? { ...check, headline: 'The timers stop growing, so termination is violated' } : check;
}

/** Code has not withstood an attack that needs messages which the code lacks. */
function withFit(check: StageCheck, { steps }: StoredAttack, missing: readonly string[]): StageCheck {
  const type = missing.find((name) => steps.some((step) => 'message' in step && step.message.type === name));
  if (check.status !== 'passed' || type === undefined) return check;
  return { ...check, status: 'skipped', headline: `This attack needs the ${type} that the task describes` };
}

/** The stage's types that the code does not declare, or declares with other fields. */
function listMissingTypes({ messages }: WorkshopStage, { grammar }: Manifest): readonly string[] {
  return Object.keys(messages).filter((type) => {
    const own = grammar.types.find((shape) => shape.type === type);
    const kinds = Object.entries(own?.fields ?? {}).map(([name, field]) => [name, fieldKind(field, grammar)]);
    return !own || !isSameData(Object.fromEntries(kinds), messages[type]);
  });
}

/** Code that throws gets no verdict, but its run is shown. */
function toMistake(check: StageCheck): StageJudgement {
  const { text = `${THROWS}.`, line = null } = check.replay?.fatal ?? {};
  return { status: 'mistake', summary: text, line, checks: [check], runs: 0 };
}

function toResult(
  stage: WorkshopStage,
  run: StageRun,
  violated: string | null,
): Omit<StageCheck, 'kind' | 'title'> {
  const thrown = untilException(run);
  if (thrown)
    return { status: 'failed', verdict: null, headline: THROWS, replay: buildReplay(thrown, null, stage) };
  const verdict = stageVerdicts.find((name) => name === violated) ?? null;
  const replay = buildReplay(run, toDecisionVerdict(run, verdict), stage);
  if (violated !== null)
    return { status: 'failed', verdict, headline: `${sentenceCase(violated)} is violated`, replay };
  const verb = run.solves === 'broadcast' ? 'deliver' : 'decide';
  const headline = listWaiting(run).length === 0 ? `All honest replicas ${verb}` : 'No guarantee is violated';
  return { status: 'passed', verdict, headline, replay };
}

/** A broadcast fails in the same three ways as a decision: by a fork, a wrong value or a stall. */
function toDecisionVerdict(run: StageRun, verdict: StageVerdict | null): StageVerdict | null {
  if (run.solves === 'decision' || verdict === null || verdict === 'agreement') return verdict;
  const isWrong = listDecisions(run).some(({ value }) => value !== valueNames[run.inputs[0] ?? 0]);
  return isWrong && verdict !== 'totality' ? 'validity' : 'termination';
}

/**
 * Code with other messages could pass only because the stored lies miss it. This check comes after the
 * attacks, so that the code of the stage before is shown its attack.
 */
function checkMessages(
  stage: WorkshopStage,
  manifest: Manifest,
  module: ProtocolModule,
  watch: CodeTracker,
): void {
  const lines = module.files.at(-1)?.text.split('\n') ?? [];
  const line = lines.findIndex((text) => /\bmessages *[:=]/.test(text)) + 1 || 1;
  const [{ grammar }, [type]] = [manifest, listMissingTypes(stage, manifest)];
  if (type !== undefined) {
    const own = grammar.types.some((shape) => shape.type === type);
    const written = Object.entries(stage.messages[type] ?? {}).map(
      ([name, kind]) => `${name}: ${kind.replace(/[\w?]+/, "'$&'")}`,
    );
    const found = own ? 'other fields' : `no ${type}`;
    throw watch.mistake(`expected ${type}: { ${written.join(', ')} } in this stage, found ${found}`, line);
  }
  const types = Object.keys(stage.messages);
  const other = grammar.types.find(({ type }) => !types.includes(type));
  if (other && types.length > 0)
    throw watch.mistake(`expected only ${types.join(', ')} in this stage, found ${other.type}`, line);
}
