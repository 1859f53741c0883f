/** The page at `#/collateral`: the visitor falsifies a proof of collateral, and sees who would notice. */
import { type ReactNode, useId } from 'react';
import { Choice } from '../../../../app/lab/choice.tsx';
import { Conclusion, LabPage, NoFigure } from '../../../../app/lab/lab-page.tsx';
import { replaceAddress } from '../../../../app/routes/history.ts';
import { useRoute } from '../../../../app/routes/use-route.ts';
import { useAsk } from '../../../../app/store/hooks/use-ask.ts';
import { NumberEntry } from '../../../../app/widgets/fields/number-entry.tsx';
import { wholeDollar } from '../../../../core/kernel/assets.ts';
import { type Day, falsificationKinds, faults, members } from '../../model/day.ts';
import type { Falsification } from '../../model/proofs/falsification.ts';
import {
  describeDetection,
  describeFalsification,
  falsificationNames,
  sharedBugNote,
  collateralWords as words,
} from '../../text/collateral.ts';
import { faultNames, roleNames } from '../../text/day.ts';
import { marketCalls } from '../calls.ts';
import { collateralEntry } from '../entry.tsx';
import { collateralRoute, falseBalances, marketRoute } from '../routes.ts';
import { AuditResult } from './audit-result.tsx';
import './collateral.css';

interface Settings extends Day {
  readonly house: Falsification['kind'];
  readonly account: number;
  /** In whole USD. */
  readonly balance: number;
  /** The trader whose proof is traced. By default, it is the owner of `account`. */
  readonly viewer?: number | undefined;
}

interface ChosenSettings {
  readonly settings: Settings;
  readonly change: (changes: Partial<Settings>) => void;
}

export function CollateralPage(): ReactNode {
  const settings = useRoute(collateralRoute).value;
  const change: ChosenSettings['change'] = (changes) =>
    replaceAddress(collateralRoute.hash({ ...settings, ...changes }));
  const { house, account, balance, viewer, ...day } = settings;
  const falsification = { kind: house, account, balance: BigInt(balance) * wholeDollar };
  const key = [day.fund, day.fault, house, account, balance].join();
  const answer = useAsk(key, (engine) => marketCalls(engine).collateral(day, falsification));
  const audit = answer.value;
  const outcome = audit && (
    <>
      {describeFalsification(audit)} <b>{describeDetection(audit)}</b>
    </>
  );
  return (
    <LabPage
      entry={collateralEntry}
      link={<a href={marketRoute.hash(day)}>{words.market}</a>}
      conclusion={<p className="collateral-idea muted">{words.idea}</p>}
    >
      <div className="collateral lab-card flex-column flex-fill">
        <Fields settings={settings} change={change} />
        <Conclusion says={outcome ?? (answer.loading && words.signing)} isBusy={answer.loading} />
        {audit ? (
          <AuditResult
            audit={audit}
            viewer={viewer ?? account}
            onView={(trader) => change({ viewer: trader })}
          />
        ) : (
          <NoFigure problem={answer.problem} />
        )}
        {day.fault === 'shared' && <p>{sharedBugNote}</p>}
        <div className="collateral-foot flex-row">
          <Choice
            label={words.fault}
            value={day.fault}
            options={faults}
            textOf={(fault) => (fault === 'none' ? words.noFault : faultNames[fault])}
            onChange={(fault) => change({ fault })}
          />
          <p className="small-text muted">{words.method}</p>
        </div>
      </div>
    </LabPage>
  );
}

function Fields({ settings, change }: ChosenSettings): ReactNode {
  const id = useId();
  return (
    <div className="lab-fields">
      <Choice
        label={words.falsification}
        value={settings.house}
        options={falsificationKinds}
        textOf={(kind) => falsificationNames[kind]}
        onChange={(house) => change({ house, viewer: undefined })}
        isSegmented
      />
      {settings.house !== 'none' && (
        <Choice
          label={words.account}
          value={settings.account}
          options={members}
          textOf={(account) => roleNames[account] ?? ''}
          onChange={(account) => change({ account, viewer: undefined })}
          isSegmented={false}
        />
      )}
      {settings.house === 'balance' && (
        <div className="lab-choice flex-column">
          <label htmlFor={id}>{words.balance}</label>
          <NumberEntry
            id={id}
            range={falseBalances}
            value={settings.balance}
            onChange={(typed) => change({ balance: typed ?? settings.balance })}
          />
        </div>
      )}
    </div>
  );
}
