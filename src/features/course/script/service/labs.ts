/** The phrases that labs add to the tables. A run has those of the labs whose ledger modules it uses. */

import { listModules } from '../../../../assembly/ledger.ts';
import { labs } from '../../../../registry/features.ts';
import type { Intervention } from '../../../../session/branches/intervention.ts';
import type { LabPhrase, LabPhrases } from '../../../../session/run/lab-phrases.ts';
import type { PageRun } from '../../../../session/run/page-run.ts';
import { Mistake } from '../model/mistake.ts';
import type { PhraseArguments } from './phrase.ts';
import type { EventRange, StatePhrase, ValuePhrase } from './reading.ts';

/** By the id of the lab. */
const loaded = new Map<string, LabPhrases>();

export async function loadLabs({ assembly }: PageRun): Promise<void> {
  const modules = listModules(assembly.plan);
  for (const { id, ledger, hasPhrases } of labs)
    if (hasPhrases && ledger && modules.includes(ledger))
      loaded.set(id, (await import(`../../../${id}/phrases.ts`)).phrases);
}

export function labStates(run: PageRun): readonly StatePhrase[] {
  return labPhrases(run).flatMap(({ claims }) =>
    claims.map((claim) => ({ ...told(claim), holds: adaptPhrase(claim) })),
  );
}

export function labValues(run: PageRun): readonly ValuePhrase[] {
  return labPhrases(run).flatMap(({ values }) =>
    values.map((phrase) => ({ ...told(phrase), read: adaptPhrase(phrase) })),
  );
}

export function labActs(run: PageRun) {
  return labPhrases(run).flatMap(({ acts }) => acts.map(toAct));
}

export function labParts(figure: string, run: PageRun, cursor: number): readonly string[] {
  return labPhrases(run).flatMap(({ parts }) => parts(figure, run, cursor));
}

function toAct(act: LabPhrases['acts'][number]) {
  return {
    ...told(act),
    form: `${act.form}[ by <client>]`,
    commands(slots: PhraseArguments, at: EventRange): readonly Intervention[] {
      const rows = adaptPhrase(act)(slots, at);
      if ('problem' in rows) throw new Mistake(rows.problem);
      const client = at.run.assembly.plan.clients.findIndex(({ id }) => id === slots.client);
      // One client sends all rows, so that they are ordered as they stand.
      return rows.map((row) => ({ do: 'submit', row, client: Math.max(client, 0) }));
    },
  };
}

function labPhrases({ assembly }: PageRun): readonly LabPhrases[] {
  return listModules(assembly.plan).flatMap(({ id }) => loaded.get(id) ?? []);
}

/** The manual of the lab says what a phrase means. */
function told({ form, example }: LabPhrase<unknown>) {
  return { form, example, means: '' };
}

function adaptPhrase<Result>({ of }: LabPhrase<Result>): (slots: PhraseArguments, at: EventRange) => Result {
  return (slots, { run, to }) => of(slots, run, to);
}
