/** The first screen of practice: for each protocol a new round, and the rules that were met and missed. */

import { Check, CircleDashed, RotateCcw } from 'lucide-react';
import { Breadcrumbs } from '../../../app/parts/breadcrumbs.tsx';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { EmptyState } from '../../../app/widgets/empty-state.tsx';
import { Loading } from '../../../app/widgets/loading.tsx';
import { wholeSentence } from '../../../core/text/names.ts';
import type { PracticeProtocol } from '../model/round.ts';
import { practiceCalls } from './calls.ts';
import { practiceProgress } from './progress.ts';
import { OVERVIEW, practiceRoute, ruleName } from './route.ts';
import { NOT_LOADED } from './use-round.ts';
import './overview.css';

const ICONS = { met: Check, missed: RotateCcw, new: CircleDashed };

export function Overview() {
  const { value, problem, loading } = useAsk<readonly PracticeProtocol[]>('protocols', (engine) =>
    practiceCalls(engine)
      .practiceProtocols()
      .catch(() => NOT_LOADED),
  );
  return (
    <main className="reading" data-busy={loading}>
      <header>
        <Breadcrumbs navPage="learn" here={OVERVIEW.label} />
        <h1>Be a replica</h1>
        <p className="lead">
          Take the place of one replica in a real run and make up to six decisions. A rule that you get wrong
          comes up again.
        </p>
      </header>
      {loading && <Loading />}
      {problem !== null && <EmptyState isFailure>{wholeSentence(problem)}</EmptyState>}
      <div className="practice-protocols">
        {value?.map((protocol) => (
          <ProtocolRules key={protocol.id} {...protocol} />
        ))}
      </div>
    </main>
  );
}

function ProtocolRules({ id: protocol, title, rules }: PracticeProtocol) {
  const progress = practiceProgress();
  const rows = rules.map((rule) => {
    const record = progress.find(({ id }) => id === rule.id);
    const state: keyof typeof ICONS = record === undefined ? 'new' : record.isMissed ? 'missed' : 'met';
    return { ...rule, state, Icon: ICONS[state] };
  });
  const count = (wanted: string): number => rows.filter(({ state }) => state === wanted).length;
  return (
    <section className="surface box" aria-label={title}>
      <h2>{title}</h2>
      <p className="muted">
        {count('met')} of {rules.length} rules learned
        {count('missed') > 0 && `, ${count('missed')} to repeat`}
      </p>
      <a className="button" href={practiceRoute.hash({ protocol })}>
        Play a round
      </a>
      {['follower', 'leader'].map((role) => (
        <div key={role} className="inset">
          <h3>
            <a href={practiceRoute.hash({ protocol, role })}>As a {role}</a>
          </h3>
          <ul>
            {rows
              .filter((row) => row.role === role)
              .map(({ id, title: name, says, state, Icon }) => (
                <li key={id} data-state={state}>
                  <a href={practiceRoute.hash({ protocol, rules: ruleName(id) })} title={says}>
                    <Icon size="1.3em" role="img" aria-label={`${state}:`} /> {name}
                  </a>
                </li>
              ))}
          </ul>
        </div>
      ))}
    </section>
  );
}
