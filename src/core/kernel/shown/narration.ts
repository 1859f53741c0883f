/** A protocol's own words for the caption. The narrator decides when they are said. */

/**
 * What the caption says when a rule fires. The sentences have the blanks of the rule. Besides, `{who}` names
 * all replicas that followed the rule, `{value}` is their value, and `{has|have}` agrees with their number.
 * `{sends}` adds what they sent, if anything: " and send PREVOTE for nil". `{sender}` sent the message
 * that made the rule fire, and `{lockedOn}` is the value of the replica's lock.
 */
export interface RuleNarration {
  /**
   * What kind of change the rule makes. The narrator ranks changes by their kind. `checkpoint`: a saved state
   * replaces the log up to the rule's `slot`. `transfer`: a replica asks for such a state. `restored`: it
   * takes that state over.
   */
  readonly kind:
    | 'decision'
    | 'takeover'
    | 'restored'
    | 'timeout'
    | 'quorum'
    | 'proposal'
    | 'transfer'
    | 'checkpoint'
    | 'step';
  /** The headline: "{who} {has|have} a quorum for {value}." */
  readonly says: string;
  /** The cause or the consequence, which is said if there is room. */
  readonly why?: string;
  /** The cause of a fork, if the rule has made a replica decide on the word of a liar. */
  readonly whyMisled?: string;
  /** For a timeout, in all its cases: why it moves nobody else while at most f replicas have had it. */
  readonly whyAlone?: string;
  /** For a checkpoint: what it means for the replicas, `{who}`, that a fault has kept behind it. */
  readonly whoMisses?: string;
  /** True for one of the few events that the protocol exists for. It is always told, and comes first. */
  readonly isKey?: true;
  /** Other words for a special case of the rule. The rule names the case in its blank `case`. */
  readonly cases?: Readonly<Record<string, RuleNarration>>;
  /** Words for refusals of this rule, by their code. `{value}` and `{sender}` are those of the message. */
  readonly refusals?: Readonly<Record<string, Pick<RuleNarration, 'says' | 'why' | 'isKey'>>>;
}

/**
 * Words for only some cases, refusals or timers of a rule. The narrator tells the others in its general
 * words.
 */
interface NarratedCases extends Pick<RuleNarration, 'cases' | 'refusals'> {
  readonly says?: undefined;
  /** By timer: what it means if a message starts this timer and does nothing else. */
  readonly timers?: Readonly<Record<string, string>>;
}

/** By the name of the rule. */
export type ProtocolNarration = Readonly<Record<string, RuleNarration | NarratedCases>>;
