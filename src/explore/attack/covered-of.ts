/** What a search without a finding has covered, and which parts of the protocol it has never reached. */
import { listKitRules } from '../../assembly/custom/manifest.ts';
import { listNotPromised } from '../../assembly/run.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import { plainSpec } from '../../core/kernel/spec.ts';
import type { Covered } from '../covered/text/covered.ts';
import type { SearchReach } from '../covered/text/reached.ts';
import { Harness } from './harness.ts';
import type { SearchQuestion } from './text/progress.ts';

export async function summariseCoverage(question: SearchQuestion, reached: SearchReach): Promise<Covered> {
  const { engine, parts } = await Harness.open(question);
  const { manifest } = parts;
  const verdicts = engine.state.monitor.verdicts(() => null).map(({ property }) => property);
  const { solves, assumes } = manifest.spec ?? plainSpec;
  const { replicas, acts: faults, lies, withdrawn, warnings } = reached;
  return {
    replicas,
    faults,
    lies,
    warnings,
    solves,
    assumes,
    model: manifest.cluster.model,
    judged: verdicts.filter((verdict) =>
      question.goal === 'any' ? !withdrawn.includes(verdict) : verdict === 'agreement',
    ),
    notPromised: listNotPromised(manifest, withdrawn) ?? {},
    neverReached: neverReached(manifest, reached),
  };
}

/** It leaves out what the kit adds to every protocol, what clients do, and what only liars do. */
function neverReached(manifest: Manifest, reached: SearchReach): Covered['neverReached'] {
  const { rules, refusals, refusalRules = {}, messages, acceptRule } = manifest;
  const nameOf = (rule: string): string => rule.slice(rule.indexOf('/') + 1);
  const isOwn = (rule = ''): boolean =>
    !rule.startsWith('lie/') &&
    !listKitRules(manifest).includes(nameOf(rule)) &&
    ![acceptRule?.(true), acceptRule?.(false)].includes(rule);
  // A rule that only refuses is never cited.
  const used = [...reached.rules, ...reached.refusals.map((code) => refusalRules[code])];
  return {
    rules: Object.keys(rules)
      .filter((rule) => isOwn(rule) && !used.includes(rule))
      .map(nameOf),
    // "PREPARE duplicate" is only another sentence for "duplicate".
    refusals: Object.keys(refusals).filter(
      (code) => isOwn(refusalRules[code]) && !reached.refusals.includes(code.split(' ').at(-1) ?? code),
    ),
    messages: messages
      .filter(({ type, amongLiars }) => !amongLiars && !ofClients.includes(type))
      .map(({ type }) => type)
      .filter((type) => !reached.messages.includes(type)),
  };
}

const ofClients: readonly string[] = ['REQUEST', 'REPLY'];
