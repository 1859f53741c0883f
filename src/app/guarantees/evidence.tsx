/** The evidence behind one indicator. Its popover and the Verdicts tab both show it. */

import type { ReactNode } from 'react';
import { weightOf } from '../../core/kernel/members.ts';
import { guaranteeNames, guaranteeOf, isSafety } from '../../core/kernel/verdicts/assumptions.ts';
import { type Faulty, listCounted } from '../../core/kernel/verdicts/tolerance.ts';
import { describeAssumptions, describeLimit } from '../../core/text/assumptions.ts';
import { explainCounted } from '../../core/text/fault-budget.ts';
import { tooManyFaulty, workWords } from '../../core/text/faults.ts';
import { describeLapse, explainAgreement } from '../../core/text/lapses.ts';
import { shareOfVotes } from '../../core/text/member-changes.ts';
import { endpointNames, formatCount, plural } from '../../core/text/names.ts';
import { brokenWords } from '../../session/frames/text/verdicts.ts';
import type { Obstacle } from '../../session/verdicts/obstacle.ts';
import { saveSession } from '../parts/save-session.ts';
import { Told } from '../parts/term.tsx';
import { useEngine } from '../store/hooks/use-store.ts';
import { Button } from '../widgets/button.tsx';
import { IndicatorFace, type TopicProps } from './indicator.tsx';
import { hasFaultyLinks, isViolated, type JudgedMoment, listWarnings, STATUS_OF } from './status.ts';
import { VerdictList, type VerdictListProps } from './verdict-list.tsx';
import './evidence.css';

const OBSTACLE_SENTENCES: Readonly<Record<Obstacle, string>> = {
  'no-quorum':
    'Too few replicas are running and connected to form a quorum, so no new proposal can be decided.',
  'leader-cut-off': 'The leader cannot collect a quorum, and the others do not replace it.',
  rotation: 'Too few leaders in a row are working, so no new proposal can be decided.',
  'no-honest-quorum': 'The honest replicas cannot form a quorum alone, so progress depends on the liars.',
  'no-guarantee':
    'The run may still make progress, but the protocol does not guarantee it under these conditions.',
};

const SUMMARIES = { faults: describeFaults, safety: describeSafety, liveness: describeLiveness } as const;

export function TopicEvidence({
  topic,
  ...list
}: TopicProps & Omit<VerdictListProps, 'verdicts'>): ReactNode {
  const { moment } = list;
  const { faulty } = moment.frame;
  const verdicts = moment.verdicts.filter((verdict) => topic === guaranteeOf(verdict));
  const ours = verdicts.find(({ mistake }) => mistake);
  const summary = ours ? [ours.mistake, 'Please report it with the saved run.'] : SUMMARIES[topic](moment);
  return (
    <div className="guarantee">
      <h3 className={`status-${STATUS_OF[topic](moment).state}`}>
        <IndicatorFace topic={topic} moment={moment} isWhole />
      </h3>
      <p>
        <Told text={summary.filter(Boolean).join(' ')} />
      </p>
      {ours && <SaveRun moment={moment} property={ours.property} />}
      <p className="guarantee-assumes">
        {topic === 'faults'
          ? guaranteeNames.map((name) => describeLimit(faulty, name)).join(' ')
          : describeAssumptions(faulty, topic)}
      </p>
      {moment.frame.viewer === undefined && <VerdictList verdicts={verdicts} {...list} />}
    </div>
  );
}

function SaveRun({
  moment,
  property,
}: {
  readonly moment: JudgedMoment;
  readonly property: string;
}): ReactNode {
  const engine = useEngine();
  async function save(): Promise<void> {
    const file = await engine.reproduction(property);
    if (file !== null) saveSession(moment.info, moment.frame.cursor, file);
  }
  return (
    <div className="actions">
      <Button onClick={() => void save()}>Save the run as a file</Button>
    </div>
  );
}

function describeFaults(moment: JudgedMoment): readonly string[] {
  const { faulty, viewer } = moment.frame;
  const { bugs = [], applicationBugs = [] } = moment.info;
  const { now } = faulty;
  if (viewer !== undefined)
    return [
      `R${viewer} cannot tell a crashed replica from a slow one.`,
      now.length > 0 ? `It has proof that ${endpointNames(now)} lied.` : 'It has no proof that anybody lied.',
      ...listWarnings(moment),
    ];
  const who = now.length === 0 ? 'No replica is' : `${endpointNames(now)} ${plural(now.length, 'is', 'are')}`;
  const isNamed = listCounted(faulty).length > 0 && faulty.beyond?.every(({ kind }) => kind === 'count');
  return [
    isNamed || (faulty.repaired && now.length === 0) ? [] : `${who} faulty.`,
    describeTolerance(faulty) + explainCounted(faulty),
    listWarnings(moment),
    hasFaultyLinks(moment) ? 'Some links lose or delay messages, which makes no replica faulty.' : [],
    bugs.map(({ title }) => `A rule is dropped (${title}).`),
    applicationBugs.length > 0 ? 'The ledger has a planted bug.' : [],
  ].flat();
}

function describeTolerance(faulty: Faulty): string {
  if (faulty.work !== undefined) return workWords(faulty);
  const votes = weightOf(faulty, listCounted(faulty));
  const share = faulty.weights && (shareOfVotes(votes, faulty) ?? formatCount(votes, 'vote'));
  if (share) return `Faulty replicas hold ${share}. ${tooManyFaulty(faulty) ?? ''}`;
  return tooManyFaulty(faulty) ?? `The cluster is set up for f = ${faulty.limit}.`;
}

function describeSafety({ frame, verdicts }: JudgedMoment): readonly string[] {
  const { viewer, broken, faulty } = frame;
  if (viewer !== undefined)
    return [`R${viewer} cannot judge safety, because it does not see what the other replicas decide.`];
  const violated = verdicts.filter(isSafety).filter(isViolated);
  const agreement = explainAgreement(faulty, verdicts) ?? '';
  if (broken !== undefined && violated.some(({ property }) => property === broken.property)) {
    const { title, faults } = brokenWords(broken, frame);
    return [`${title}.\n${faults ?? ''}`, agreement];
  }
  const lapse = `${describeLapse(faulty, 'safety') ?? ''} ${agreement}`.trim();
  if (violated.length > 0) return ['Something has happened that the protocol is meant to rule out.', lapse];
  return [
    'Safety means that nothing bad ever happens, such as two honest replicas deciding differently.',
    faulty.work === undefined
      ? `Nothing like that has happened in this run so far. ${lapse}`
      : workWords(faulty),
  ];
}

function describeLiveness({ frame: { viewer, task, faulty }, verdicts }: JudgedMoment): readonly string[] {
  if (viewer !== undefined)
    return [
      `R${viewer} cannot judge liveness, because it cannot tell whether a message is lost or only late.`,
    ];
  const [obstacle] = verdicts.flatMap((verdict) => verdict.obstacle ?? []);
  const lapse = describeLapse(faulty, 'liveness');
  if (lapse !== null)
    return obstacle && obstacle !== 'no-guarantee' ? [lapse, OBSTACLE_SENTENCES[obstacle]] : [lapse];
  if (obstacle && faulty.work) return ['A minority of the work can delay a request, but not for ever.'];
  if (obstacle !== undefined) return ['Liveness is at risk.', OBSTACLE_SENTENCES[obstacle]];
  return [
    `Liveness means that ${task ? 'a value' : 'every request'} is eventually ${task?.did ?? 'answered'}.`,
  ];
}
