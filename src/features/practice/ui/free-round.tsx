/** A round for practice. Each answer is judged at once, and the next round brings missed rules back. */
import { useEffect, useMemo, useState } from 'react';
import { redirect } from '../../../app/routes/mistake.ts';
import { useEngine } from '../../../app/store/hooks/use-store.ts';
import { NotOpen } from '../../course/frame/ui/frame.tsx';
import { ROUND_VERSION } from '../migrations/model/round-versions.ts';
import type { RoundRequest, SeatRole } from '../model/round.ts';
import { loadPlace, missedRules, noteRule, savePlace } from './progress.ts';
import { Round } from './round.tsx';
import { MAX_RULES, practiceRoute, ruleName } from './route.ts';
import { loadRound, useRound } from './use-round.ts';

interface RoundAddress {
  readonly protocol: string;
  readonly role: SeatRole | undefined;
  readonly version: number | undefined;
  readonly chapter: number | undefined;
  readonly seed: number;
  readonly rules: string | undefined;
}

/** Puts a seed into the address, so that a reload or a link gives the same round. */
export function NewRound({ protocol, role, chapter, rules }: Omit<RoundAddress, 'version' | 'seed'>) {
  useEffect(
    () => redirect(practiceRoute.hash(drawAddress(protocol, role, chapter, rules))),
    [protocol, role, chapter, rules],
  );
  return <NotOpen navPage="learn" what="round" problem={null} />;
}

export function FreeRound(address: RoundAddress) {
  const { protocol, role, chapter } = address;
  const hash = practiceRoute.hash(address);
  const engine = useEngine();
  const { value: round, problem } = useRound(toRequest(address));
  const [place, setPlace] = useState(() => loadPlace(hash));
  useEffect(() => savePlace(hash, place), [hash, place]);
  const { answers, at } = place;
  const isOver = answers.length === round?.decisions.length;
  const next = useMemo(
    () => (isOver ? drawAddress(protocol, role, chapter) : null),
    [isOver, protocol, role, chapter],
  );
  useEffect(() => {
    if (next !== null) void loadRound(engine, toRequest(next));
  }, [engine, next]);
  if (round === null) return <NotOpen navPage="learn" what="round" problem={problem} />;
  return (
    <Round
      round={round}
      here={`Be a replica: ${round.title}`}
      answers={answers}
      startAt={at}
      onGo={(to) => setPlace({ answers, at: to })}
      onAnswer={(choice, { rule, key }) => {
        noteRule(rule.id, choice === key);
        setPlace({ at, answers: [...answers, choice] });
      }}
      onwards={{ label: 'Next round', act: next && (() => location.assign(practiceRoute.hash(next))) }}
    />
  );
}

function drawAddress(
  protocol: string,
  role: SeatRole | undefined,
  chapter?: number,
  rules?: string,
): RoundAddress {
  const [random = 0] = crypto.getRandomValues(new Uint32Array(1));
  const missed = missedRules(protocol).slice(0, MAX_RULES).map(ruleName).join(',');
  return {
    protocol,
    role,
    version: ROUND_VERSION,
    chapter,
    seed: random % 1_000_000,
    rules: rules ?? (missed || undefined),
  };
}

function toRequest({ protocol, role, version, chapter, seed, rules }: RoundAddress): RoundRequest {
  const missed = rules?.split(',').map((name) => `${protocol}/${name}`);
  return { protocol, version, chapter, seed, ...(role && { role }), ...(missed && { missed }) };
}
