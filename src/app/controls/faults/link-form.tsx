/**
 * The settings of one link: delay, loss, duplication and cut, in one direction or both. Unequal delays
 * reorder the messages on the link.
 */

import { useId, useState } from 'react';
import type { Intervention } from '../../../session/branches/intervention.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { endpointName } from '../../format/names.ts';
import { useActions } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { Checkbox } from '../../widgets/fields/checkbox.tsx';
import { NumberField } from '../../widgets/fields/number-field.tsx';
import { Select } from '../../widgets/fields/select.tsx';
import { useNamed } from '../../widgets/names.ts';
import { useSubmit } from '../../widgets/use-submit.ts';
import { type LinkProblems, type LinkTexts, linkTexts, readLink } from './link-fields.ts';
import type { ReplicaLink } from './link-matrix.tsx';

interface LinkFormProps {
  readonly frame: Frame;
  readonly info: RunInfo;
  readonly link: ReplicaLink;
  readonly onLink: (link: ReplicaLink) => void;
}

export function LinkForm({ frame, info, link, onLink }: LinkFormProps) {
  const [both, setBoth] = useState(false);
  const [from, to] = link;
  const texts = linkTexts(frame, link, info);
  return (
    <div className="ctl-row">
      <div className="ctl-row">
        <SeatSelect label="from" value={from} replicas={info.replicas} onChange={(id) => onLink([id, to])} />
        <SeatSelect label="to" value={to} replicas={info.replicas} onChange={(id) => onLink([from, id])} />
        <Checkbox label="and back" checked={both} onChange={setBoth} />
      </div>
      {from === to ? (
        <p className="hint">A replica needs no link to itself.</p>
      ) : (
        <Fields key={`${from}>${to} ${JSON.stringify(texts)}`} {...{ frame, link, texts, both }} />
      )}
    </div>
  );
}

/** Each link is a command. With more replicas, setting all of them would make the page wait for seconds. */
const MAX_FOR_ALL = 32;

interface FieldsProps {
  readonly frame: Frame;
  readonly link: ReplicaLink;
  readonly texts: LinkTexts;
  readonly both: boolean;
}

function Fields({ frame, link, texts: given, both }: FieldsProps) {
  const named = useNamed();
  const { interveneAll } = useActions();
  const [from, to] = link;
  const [texts, setTexts] = useState(given);
  const [problems, setProblems] = useState<LinkProblems>({});
  const cut = frame.cuts.some(([a, b]) => a === from && b === to);
  const act = (what: Intervention) =>
    interveneAll([{ ...what, from, to }, ...(both ? [{ ...what, from: to, to: from }] : [])], 'network');
  const all = [...frame.replicas, ...frame.clients].map(({ id }) => id);
  const actOnAll = (what: Intervention) => interveneAll([{ ...what, from: all, to: all }], 'network');
  const set = async (apply: typeof act) => {
    const read = readLink(texts);
    setProblems('problems' in read ? read.problems : {});
    if ('link' in read) await apply({ do: 'link', ...read.link });
  };
  const onSubmit = useSubmit(() => set(act));
  const field = (name: keyof LinkTexts, label: string, spoken: string, unit: string) => (
    <NumberField
      label={label}
      spoken={spoken}
      unit={unit}
      width={56}
      value={texts[name]}
      problem={problems[name]}
      onChange={(text) => setTexts({ ...texts, [name]: text })}
    />
  );
  return (
    <form
      className="ctl-row"
      aria-label={named(`The link ${endpointName(from)} to ${endpointName(to)}`)}
      onSubmit={onSubmit}
    >
      <span className="ctl-field flex-inline">
        {field('min', 'takes', 'shortest delay of the link, ms', '')}
        {field('max', '–', 'longest delay of the link, ms', 'ms')}
      </span>
      {field('lossPercent', 'loses', 'messages lost on the link, %', '%')}
      {field('twicePercent', 'doubles', 'messages that arrive twice, %', '%')}
      <span className="ctl-field flex-inline">
        <button type="submit" className="button">
          Set the link
        </button>
        <Button onClick={() => void act({ do: cut ? 'mend' : 'cut' })}>{cut ? 'Heal it' : 'Cut it'}</Button>
      </span>
      {frame.replicas.length <= MAX_FOR_ALL && (
        <Button onClick={() => void set(actOnAll)}>Set all links</Button>
      )}
      <p className="hint">Messages can overtake each other when the two delays differ.</p>
    </form>
  );
}

interface SeatSelectProps {
  readonly label: string;
  readonly value: number;
  readonly replicas: number;
  readonly onChange: (id: number) => void;
}

function SeatSelect({ label, value, replicas, onChange }: SeatSelectProps) {
  const named = useNamed();
  const id = useId();
  const options = Array.from({ length: replicas }, (_, seat) => [seat, named(endpointName(seat))] as const);
  return (
    <span className="ctl-field flex-inline">
      <label className="field" htmlFor={id}>
        {label}
      </label>
      <Select id={id} value={value} options={options} onChange={onChange} />
    </span>
  );
}
