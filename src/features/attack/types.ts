/** What crosses between the page of the search and its service. */
import type { Faulty } from '../../core/kernel/verdicts/tolerance.ts';
import type { SearchQuestion } from '../../explore/attack/text/progress.ts';

/** What a person can ask, and what the address asks. */
export interface AttackForm {
  readonly question: SearchQuestion;
  /** The parameters that give this question. */
  readonly asked: Readonly<Record<string, string>>;
  /** Why the address was not understood. The question is then the default one. */
  readonly unread: string | null;
  /** Each with one liar more than its smallest cluster tolerates. */
  readonly protocols: readonly { readonly id: string; readonly title: string; readonly tooMany: number }[];
  readonly bugs: readonly { readonly id: string; readonly title: string; readonly why: string }[];
  readonly ranges: Readonly<Record<'replicas' | 'requests' | 'liars', readonly [min: number, max: number]>>;
  /** The number of liars that the protocol tolerates. */
  readonly tolerated: number;
  /** The question's liars, compared with each tolerance. */
  readonly faulty: Faulty;
  /** Replicas count by their work, so that number says nothing. Absent: they vote. */
  readonly byWork?: true;
}
