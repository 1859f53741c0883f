/** The run's parameters: n, seed, delays, load. Restart or Enter begins the scenario anew with them. */

import { RotateCcw } from 'lucide-react';
import { useState } from 'react';
import { clearText } from '../../../core/kernel/amount.ts';
import { shareOfVotes } from '../../../core/text/member-changes.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { NoticeFor } from '../../parts/notice-for.tsx';
import { useCluster } from '../../store/hooks/use-cluster.ts';
import { useActions } from '../../store/hooks/use-store.ts';
import { NumberField } from '../../widgets/fields/number-field.tsx';
import { useSubmit } from '../../widgets/use-submit.ts';
import { type FieldName, type FieldTexts, readCounts, readFields } from './header-fields.ts';

interface RunFieldsProps {
  readonly info: RunInfo;
  readonly onRestarted: () => void;
}

/** Each field's label and unit, in the order of the form. */
const FIELDS: readonly (readonly [FieldName, string, string?])[] = [
  ['replicas', 'n, replicas'],
  ['faults', 'f, faults to tolerate'],
  ['seed', 'seed'],
  ['minDelay', 'shortest delay', 'ms'],
  ['maxDelay', 'longest delay', 'ms'],
  ['gst', 'network is stable from (GST)', 'ms'],
  ['delta', 'longest delay after GST (Δ)', 'ms'],
  ['count', 'load: requests'],
  ['everyMs', 'load: time between requests', 'ms'],
];

/** The parameters of the open run as texts. */
function fieldTexts(info: RunInfo): FieldTexts {
  const load = info.task ? undefined : info.load;
  return {
    replicas: String(info.replicas),
    faults: info.faults === info.cluster.tolerated ? '' : String(info.faults),
    seed: String(info.seed),
    minDelay: clearText(info.delayMs.min),
    maxDelay: clearText(info.delayMs.max),
    gst: info.gst === undefined ? '' : clearText(info.gst.atMs),
    delta: info.gst === undefined ? '' : clearText(info.gst.deltaMs),
    count: load === undefined ? '' : String(load.count),
    everyMs: load === undefined ? '' : clearText(load.everyMs),
  };
}

function applies(name: FieldName, { cluster, task }: RunInfo, texts: FieldTexts): boolean {
  if (name === 'delta') return texts.gst.trim() !== '';
  if (name === 'count' || name === 'everyMs') return task === undefined;
  return name !== 'faults' || cluster.byWork !== true;
}

export function RunFields({ info, onRestarted }: RunFieldsProps) {
  const { restart } = useActions();
  const members = useCluster()?.members;
  const open = fieldTexts(info);
  const [texts, setTexts] = useState(open);
  const [problems, setProblems] = useState<Readonly<Record<string, string>>>({});
  // What was typed and switched in the options that only this protocol has.
  const [typed, setTyped] = useState<Readonly<Record<string, string>>>({});
  const [own, setOwn] = useState<Readonly<Record<string, boolean>>>({});
  const faults = members?.faults ?? info.cluster.tolerated;
  // Only the protocol knows the usual f for another n, so it appears after the restart.
  const usual =
    texts.replicas.trim() === open.replicas ? (shareOfVotes(faults, members ?? {}) ?? faults) : '?';
  const onSubmit = useSubmit(async () => {
    const read = readFields(texts, open, info.cluster);
    const counts = readCounts(typed, info.counts);
    setProblems({ ...('problems' in read && read.problems), ...counts.problems });
    if (Object.keys(counts.problems).length > 0) return;
    const all = { ...own, ...counts.own };
    const switched = Object.keys(all).length > 0 && { own: all };
    if ('changes' in read && (await restart({ ...read.changes, ...switched }))) onRestarted();
  });
  return (
    <form className="hdr-fields" aria-label="Settings of the run" onSubmit={onSubmit}>
      {FIELDS.filter(([name]) => applies(name, info, texts)).map(([name, label, unit]) => (
        <NumberField
          key={name}
          label={label}
          {...(unit && { unit, spoken: `${label}, ${unit}` })}
          width={name === 'seed' ? 160 : 72}
          usual={name === 'faults' ? String(usual) : ''}
          value={texts[name]}
          problem={problems[name]}
          onChange={(text) => setTexts({ ...texts, [name]: text })}
        />
      ))}
      {info.counts?.map(({ name, label, value, default: preset }) => (
        <NumberField
          key={name}
          label={label}
          width={72}
          value={typed[name] ?? (value === preset ? '' : String(value))}
          problem={problems[name]}
          onChange={(text) => setTyped({ ...typed, [name]: text })}
        />
      ))}
      {info.switches?.map(({ name, says, isOn }) => (
        <label key={name} className="check" title={says}>
          <input
            type="checkbox"
            checked={own[name] ?? isOn}
            onChange={({ target }) => setOwn({ ...own, [name]: target.checked })}
          />
          {name}
        </label>
      ))}
      <button type="submit" className="button primary" title="Restart this scenario with these settings">
        <RotateCcw size={14} /> Restart
      </button>
      <NoticeFor control="parameters" />
    </form>
  );
}
