/** The form of Settings: network, uplinks, timeouts, replicas and protocol. It restarts the run with them. */

import { RotateCcw } from 'lucide-react';
import { type ReactElement, useState } from 'react';
import { shareOfVotes } from '../../../core/text/member-changes.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { NoticeFor } from '../../parts/notice-for.tsx';
import { ViewLink } from '../../parts/view-link.tsx';
import { useCluster } from '../../store/hooks/use-cluster.ts';
import { useActions } from '../../store/hooks/use-store.ts';
import { LinkButton } from '../../widgets/button.tsx';
import { bounds } from '../../widgets/fields/bounds.ts';
import { Checkbox } from '../../widgets/fields/checkbox.tsx';
import { readTyped } from '../../widgets/fields/typed.ts';
import { useNamed } from '../../widgets/names.ts';
import { useSubmit } from '../../widgets/use-submit.ts';
import {
  type FieldName,
  type FieldTexts,
  fieldTexts,
  type OptionFields,
  readFields,
  readOptions,
} from './fields.ts';
import { whyNoEffect, whyNoGst, withGst, withoutGst } from './gst.ts';
import { GuaranteeSummary } from './guarantee-summary.tsx';
import { NamesForm } from './names-form.tsx';
import { type SettingInput, SettingRow } from './setting-row.tsx';
import { TimeoutFields } from './timeout-fields.tsx';
import { openTimeouts, readTimeouts, type TimeoutForm } from './timeouts.ts';
import './settings.css';

interface SettingsFormProps {
  readonly info: RunInfo;
  readonly onRestarted: () => void;
}

/** A group of fields, with what the user has entered in it. */
interface GroupProps<Values> {
  readonly info: RunInfo;
  readonly values: Values;
  readonly problems: Readonly<Record<string, string>>;
  readonly onChange: (values: Values) => void;
}

export function SettingsForm({ info, onRestarted }: SettingsFormProps): ReactElement {
  const { restart } = useActions();
  const { timeouts = [] } = info;
  const [texts, setTexts] = useState(fieldTexts(info));
  const [timeoutForm, setTimeoutForm] = useState(openTimeouts(timeouts));
  const [optionFields, setOptionFields] = useState<OptionFields>({ counts: {}, switches: {} });
  const [problems, setProblems] = useState<Readonly<Record<string, string>>>({});
  const [isNaming, setIsNaming] = useState(false);
  const typedReplicas = readTyped(texts.replicas, { min: 1, max: bounds.maxReplicas, decimals: 0 });
  const replicas = typeof typedReplicas === 'number' ? typedReplicas : info.replicas;
  const read = readFields(texts, fieldTexts(info), info.cluster);
  const options = readOptions(optionFields, info);
  const isReadable = 'changes' in read && Object.keys(options.problems).length === 0;
  const onSubmit = useSubmit(async () => {
    const times = readTimeouts(timeouts, timeoutForm, replicas);
    const found = { ...('problems' in read && read.problems), ...options.problems, ...times.problems };
    setProblems(found);
    if ('problems' in read || Object.keys(found).length > 0) return;
    const own = { ...options.own, ...times.own };
    const shared = { ...options.shared, ...times.options };
    const changes = { ...read.changes, options: shared, ...(Object.keys(own).length > 0 && { own }) };
    if (await restart(changes)) onRestarted();
  });
  if (isNaming) return <NamesForm info={info} onRenamed={onRestarted} />;
  return (
    <form className="settings flex-column" aria-label="Settings of the run" onSubmit={onSubmit}>
      <div className="settings-groups">
        <div>
          <NetworkFields {...{ info, problems, timeoutForm }} values={texts} onChange={setTexts} />
          <RunFields info={info} values={texts} problems={problems} onChange={setTexts} />
          <div className="settings-links flex-row">
            <ViewLink view="members">{info.cluster.members ? 'Members and operators' : 'Operators'}</ViewLink>
            <LinkButton onClick={() => setIsNaming(true)}>Names</LinkButton>
          </div>
        </div>
        <div>
          <SendingFields info={info} values={texts} problems={problems} onChange={setTexts} />
          <TimeoutFields {...{ timeouts, replicas, problems }} form={timeoutForm} onChange={setTimeoutForm} />
          <ProtocolFields info={info} values={optionFields} problems={problems} onChange={setOptionFields} />
        </div>
      </div>
      <NoticeFor control="parameters" />
      <div className="settings-foot flex-line">
        <GuaranteeSummary changes={isReadable ? { ...read.changes, own: options.own } : null} />
        <button type="submit" className="button primary">
          <RotateCcw size={16} /> Start again
        </button>
      </div>
    </form>
  );
}

function inputFor({ values, problems, onChange }: GroupProps<FieldTexts>, field: FieldName): SettingInput {
  return {
    value: values[field],
    problem: problems[field],
    onChange: (text) => onChange({ ...values, [field]: text }),
  };
}

function NetworkFields(group: GroupProps<FieldTexts> & { readonly timeoutForm: TimeoutForm }): ReactElement {
  const { info, values, onChange, timeoutForm } = group;
  const [isUnstable, setUnstable] = useState(info.gst !== undefined);
  const reason = info.gst === undefined ? whyNoGst(info) : null;
  const label = isUnstable ? 'Delay before GST' : 'Message delay';
  const toggle = (): void => {
    setUnstable(!isUnstable);
    onChange(isUnstable ? withoutGst(values, fieldTexts(info)) : withGst(values, info, timeoutForm));
  };
  return (
    <fieldset>
      <legend>Network</legend>
      <SettingRow
        label={label}
        unit="ms"
        inputs={[
          { ...inputFor(group, 'minDelay'), name: `${label}, shortest` },
          { ...inputFor(group, 'maxDelay'), name: `${label}, longest` },
        ]}
      />
      <label className="check">
        <input type="checkbox" checked={isUnstable} disabled={reason !== null} onChange={toggle} />
        Unstable network until GST
      </label>
      <p className="hint" aria-live="polite">
        {(isUnstable ? whyNoEffect(values) : reason) ??
          'Messages can be very slow until the global stabilisation time (GST), and are fast after it.'}
      </p>
      {isUnstable && (
        <>
          <SettingRow label="Stable from (GST)" unit="ms" inputs={[inputFor(group, 'gst')]} />
          <SettingRow label="Longest delay after GST (Δ)" unit="ms" inputs={[inputFor(group, 'delta')]} />
        </>
      )}
    </fieldset>
  );
}

function SendingFields(group: GroupProps<FieldTexts>): ReactElement {
  const takesRequests = group.info.task === undefined;
  return (
    <fieldset>
      <legend>Sending</legend>
      <SettingRow
        label="Uplink of each replica"
        unit="Mbit/s"
        inputs={[{ ...inputFor(group, 'uplink'), placeholder: 'no limit' }]}
      />
      {takesRequests && (
        <SettingRow
          label="Extra size of each request"
          unit="kB"
          inputs={[{ ...inputFor(group, 'padding'), placeholder: '0' }]}
        />
      )}
      <p className="hint">
        Every copy of a message takes time on its sender’s uplink.
        {takesRequests && ' A large request stands for a batch. Try 25 Mbit/s and 50 kB.'}
      </p>
    </fieldset>
  );
}

function RunFields(group: GroupProps<FieldTexts>): ReactElement {
  const { info, values } = group;
  const members = useCluster()?.members;
  const faults = members?.faults ?? info.cluster.tolerated;
  // Only the protocol knows the usual f for another n, so it appears after the restart.
  const isSameSize = values.replicas.trim() === String(info.replicas);
  const placeholder = isSameSize ? String(shareOfVotes(faults, members ?? {}) ?? faults) : 'auto';
  return (
    <fieldset>
      <legend>Run</legend>
      <SettingRow label="Replicas (n)" inputs={[inputFor(group, 'replicas')]} />
      {!info.cluster.byWork && (
        <SettingRow label="Faults to tolerate (f)" inputs={[{ ...inputFor(group, 'faults'), placeholder }]} />
      )}
      {info.task === undefined && (
        <>
          <SettingRow label="Number of requests" inputs={[inputFor(group, 'count')]} />
          <SettingRow label="Time between requests" unit="ms" inputs={[inputFor(group, 'everyMs')]} />
        </>
      )}
      <SettingRow label="Random seed" inputs={[inputFor(group, 'seed')]} />
    </fieldset>
  );
}

function ProtocolFields({ info, values, problems, onChange }: GroupProps<OptionFields>): ReactElement | null {
  const named = useNamed();
  const { counts = [], switches = [] } = info;
  if (counts.length + switches.length === 0) return null;
  return (
    <fieldset>
      <legend>{info.protocol.title}</legend>
      {counts.map(({ name, label, value, default: usual }) => {
        const input: SettingInput = {
          value: values.counts[name] ?? (value === usual ? '' : String(value)),
          placeholder: String(usual || 'auto'),
          problem: problems[name],
          onChange: (text) => onChange({ ...values, counts: { ...values.counts, [name]: text } }),
        };
        return <SettingRow key={name} label={label} inputs={[input]} />;
      })}
      {switches.map(({ name, label, says, isOn }) => (
        <Checkbox
          key={name}
          label={<span title={named(says)}>{label}</span>}
          checked={values.switches[name] ?? isOn}
          onChange={(checked) => onChange({ ...values, switches: { ...values.switches, [name]: checked } })}
        />
      ))}
    </fieldset>
  );
}
