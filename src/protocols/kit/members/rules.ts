/** The rules by which members change, as rows for a protocol's table of rules. */
import type { ReplicaId, Slot } from '../../../core/kernel/ids.ts';
import { type MemberHistory, membersAt } from '../../../core/kernel/members.ts';
import type { RuleTable } from '../rules/define.ts';
import type { Done, HasEffects } from '../steps/turn.ts';
import { membersText } from './view.ts';

/** The rows that `citeChange` cites. */
export function changeRules(source: string) {
  return {
    members: {
      title: 'members change',
      source,
      sentence: 'From slot {from} on, R{self} counts the votes of {members}.',
      line: {
        when: 'a change of the members takes effect',
        action: 'I count the votes of the new members, unless the change leaves no vote or too many.',
      },
    },
    'members-kept': {
      title: 'members stay',
      appliedBy: 'historyAfter',
      source,
      sentence: 'The change would leave no vote, or too many, so R{self} goes on with {members}.',
      line: 'members',
    },
  } as const;
}

type MemberRuleTable = Pick<RuleTable<keyof ReturnType<typeof changeRules>>, 'cite'>;

/** Says what became of a change that was to count from this slot on. */
export function citeChange(
  rules: MemberRuleTable,
  turn: HasEffects & { readonly ctx: { readonly self: ReplicaId } },
  history: MemberHistory,
  from: Slot,
): Done {
  const members = membersAt(history, from);
  const because = { self: turn.ctx.self, from, members: membersText(members) };
  rules.cite(turn, members.from === from ? 'members' : 'members-kept', because);
}
