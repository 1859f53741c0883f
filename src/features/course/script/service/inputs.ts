/** The phrases for a protocol that decides one value or delivers one broadcast. */

import type { Digest } from '../../../../core/kernel/ids.ts';
import { digestOfValue, findValueField, inputAt } from '../../../../core/kernel/verdicts/values.ts';
import type { Intervention } from '../../../../session/branches/intervention.ts';
import type { PageRun } from '../../../../session/run/page-run.ts';
import { inputNames } from './phrase.ts';
import { type ActPhrase, frameAt, type StatePhrase, type ValuePhrase } from './reading.ts';

/** True if the phrase names no value, or the one with this digest. */
export function isNamed(digest: Digest | null, name: string, run: PageRun): boolean {
  if (name === '') return true;
  const inputs = run.assembly.manifest.spec?.values;
  if (inputs) return digest === digestOfValue(inputs.indexOf(name));
  return digest !== null && run.recording.log.values.letterAt(digest, Number.POSITIVE_INFINITY) === name;
}

export const inputStates: readonly StatePhrase[] = [
  {
    form: '<replica> has (?:decided|delivered)[ <value>]',
    example: 'R1 has decided attack',
    means: 'in a protocol with inputs; also `delivered`; the value is optional',
    holds: ({ replica, value }, at) => {
      inputNames(at.run);
      const { decided } = frameAt(at).replicas[replica] ?? {};
      return decided !== undefined && decided === (value || decided);
    },
  },
];

export const inputValues: readonly ValuePhrase[] = [
  {
    form: 'input of <replica>',
    example: 'input of R1',
    means: 'the name of the value with which it began, in a protocol with inputs',
    read: ({ replica }, { run }) => inputNames(run)[inputAt(run.assembly.plan.options, replica)] ?? null,
  },
  {
    form: 'decision of <replica>',
    example: 'decision of R1',
    means: 'the name of the value that it has decided or delivered there',
    read: ({ replica }, at) => {
      inputNames(at.run);
      return frameAt(at).replicas[replica]?.decided ?? null;
    },
  },
];

export const inputActs: readonly ActPhrase[] = [
  {
    form: '<replica> says <type>[ for <value>] to <replicas>[ <json>]',
    example: 'R0 says SEND for attack to R1, R2 {"round": 1}',
    means: 'it makes up this message; an honest replica becomes a silent liar; the JSON holds other fields',
    commands: ({ replica, type, value, replicas: to, json }, at): readonly Intervention[] => {
      const names = value === '' ? [] : inputNames(at.run);
      const shape = at.run.assembly.manifest.grammar?.types.find((candidate) => candidate.type === type);
      const named = value !== '' && { [findValueField(shape, names) ?? 'value']: names.indexOf(value) };
      const say = { do: 'say', replica, to, content: { type, ...named, ...json } };
      const isHonest = frameAt(at).replicas[replica]?.behaviour === 'honest';
      return isHonest ? [{ do: 'behave', replica, as: 'silent' }, say] : [say];
    },
  },
];
