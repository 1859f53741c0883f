/**
 * Notices that a text states a quorum of its own. The solvers know only the papers' quorums, so they must not
 * answer it. In doubt a sentence counts, because an answer that ignores it can be false.
 */
import { byzantineCluster, crashCluster, moreThanTwoThirds } from '../../../../core/kernel/cluster.ts';
import type { Solver } from '../solver.ts';
import { NOUN } from './names.ts';
import { anyOf, pattern } from './scan.ts';
import { NUMBER, toCount } from './size.ts';

const VOTES = /(?:votes?|acks?|acknowledge?ments?|promises|acceptances|accepts|replies|prepares|commits)\b/;
const QUORUM = /quorum|threshold|majority|unanim|\bq_?[12]?\b/;
const NEEDS = /\b(?:need(?:s|ed)?|requir\w+|necessary|must|takes|waits? for|enough|suffic\w+)\b/;
const RULE = anyOf(
  /\b(?:is|are) (?:chosen|committed|elected|decided|prepared|locked) (?:with|after|once|when|if|as soon)/,
  /\b(?:commit|decide|elect|win|lock|choose|prepare)s?\b.*\b(?:with|after|once|when|if|as soon)\b/,
  /\bto (?:commit|decide|elect|win|lock|choose|prepare)\b|\bcan (?:elect|choose)\b/,
  pattern`(?<!\b(?:got|received|ha[sd]|have|sent|collected)\b.*)${NUMBER} (?:matching |pre)?${VOTES}`,
);
/** "W = 2" may be a quorum under a name that we do not know. */
const ONLY_SETTINGS = pattern`^\W*(?:[\p{L}_|][\p{L}\d_| -]{0,30}[:=] ?${NUMBER}\W*)+$`;
/** These quorums are more than a number. */
const UNEVEN = anyOf(
  /quorums?\b.*\{|\b(?:flexible|grid|weighted)\b|\wthreshold/,
  /(?<!\b(?:equal|same|each|every|all|of the)\b.*)\b(?:weights?|stakes?|voting powers?)\b.*\d/,
);

const LABEL = anyOf(
  /term|ballot|proposal|view|round|height|slot|index|entry|entries|block|value|phase|step|seq\w*(?: number)?/,
  /figure|table|question|problem|exercise|task|part|section|chapter|lecture|page|points|marks|time|[nfhrv]/,
);
/** These numbers name something, or count something other than votes. */
const OTHER_NUMBER = anyOf(
  pattern`(?<!${QUORUM}[ _-]?)\b${LABEL}(?: ?[:=#]| is)? ?(?:\df ?\+ ?1 ?= ?)?\d+(?:\.\d+)*(?![:=]\d)`,
  pattern`\b(?:${NOUN} |\p{L}+_?)\d+[ab]?\b|^\W*\d+[.)] `,
  pattern`\b${NUMBER} (?:more )?(?:points|marks|${LABEL}s|entr(?:y|ies)|fault|failure|crash|liar|lead)\w*`,
  pattern`(?<=${NUMBER} (?:\w+ )?)(?:out )?of (?:the )?${NUMBER}|\b(?:no|which|each|this|that|the) one\b`,
);

/** A line such as "Quorum: 2" or "promises = 2". It must not be read as a replica, or as a field of one. */
export const QUORUM_SETTING = new RegExp(
  anyOf(
    /"?\b\w*(?:quorum|threshold)(?:[ _]?size)?"?\s*[:=]\s*\d+(?=\s*(?:[,;}]|\.?$))/,
    /^\s*"?options?"?\s*:\s*\w+\s*=\s*\d.*/,
    pattern`^"?${VOTES}"?\s*[:=]\s*\d+[,.]?$`,
    /^(?:\|?q_?[12]?\|?|w)\s*=\s*\d+$/,
    /^(?:weights|stakes|voting powers)\s*[:=].*\d.*/,
  ),
  'giu',
);

export function changesQuorum(text: string, replicas: number, solver: Solver): boolean {
  if (UNEVEN.test(text)) return true;
  const bare = text.replace(new RegExp(OTHER_NUMBER, 'giu'), 'x');
  const isAboutQuorum = [QUORUM, NEEDS, RULE].some((cue) => pattern`${cue}`.test(text));
  if (!isAboutQuorum && !ONLY_SETTINGS.test(bare)) return false;
  return listCounts(bare, replicas, solver).some((count) => count !== solver.quorumOf(replicas));
}

/** The numbers of replicas that a text gives, in figures, in words or as a formula. */
function listCounts(text: string, replicas: number, { form }: Solver): readonly number[] {
  const f = (form.hasLiars ? byzantineCluster : crashCluster).faultsOf(replicas);
  const majority = crashCluster.quorum(replicas, 0);
  const before = pattern`(?:${QUORUM}s?(?: size)?(?: ?[:=]| is| of| means)|${NEEDS}) (?:an? |only |just )?`;
  const readings: readonly (readonly [RegExp, (...groups: string[]) => number | null])[] = [
    [/\b(\d?) ?f ?\+ ?(\d)/, (times, more) => Number(times || 1) * f + Number(more)],
    [/\bn ?[-−] ?f\b/, () => replicas - f],
    [/2 ?n? ?[/⁄] ?3\W*(?:\+ ?1)?|two[ -]thirds/, () => moreThanTwoThirds(replicas)],
    [/\bn ?\/ ?2\W*\+ ?1|(?:more than|over|>) ?(?:half|n ?\/ ?2|1[/⁄]2|50 ?%)/, () => majority],
    [/\bhalf\b|\b[n1] ?[/⁄] ?2/, () => Math.ceil(replicas / 2)],
    [/(\d+) ?%/, (percent) => Math.ceil((replicas * Number(percent)) / 100)],
    [/\b(?:a|one)[ -]third/, () => Math.ceil(replicas / 3)],
    [
      pattern`${before}(?:simple )?majority|majority (?:quorum|suffices|is (?:enough|sufficient))`,
      () => majority,
    ],
    [pattern`${before}(?:all|every\w*)|unanim|\ball \w+ must`, () => replicas],
    [/\bsingle\b/, () => 1],
    // Any other mention of the whole cluster is its size.
    [
      pattern`(${before})?\b(${NUMBER})\b`,
      (cue, word) => (cue || toCount(word) < replicas ? toCount(word) : null),
    ],
  ];
  const counts: number[] = [];
  let rest = text;
  for (const [words, read] of readings)
    rest = rest.replace(new RegExp(words, 'giu'), (_, first = '', second = '') => {
      counts.push(read(first, second) ?? 0);
      return 'x';
    });
  return counts.filter((count) => count > 0);
}
