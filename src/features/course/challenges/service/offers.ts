/** The acts that the player can choose now. The page's menus and the judge both come from here. */
import { rulesAfter } from '../../../../core/kernel/commands/standing-rules.ts';
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { singleCommands } from '../../../../core/scenario/operators.ts';
import { refuseCommand } from '../../../../core/sim/faults.ts';
import { endpointName } from '../../../../core/text/names.ts';
import { type Intervention, placeCommand } from '../../../../session/branches/intervention.ts';
import type { Frame } from '../../../../session/frames/frame.ts';
import { type ScriptLine, singleLine } from '../../script/model/lines.ts';
import { expectedError, nullIfImpossible } from '../../script/model/mistake.ts';
import { normaliseTypography } from '../../script/model/typography.ts';
import { atLine } from '../../script/service/at-line.ts';
import { filledLabel } from '../../script/service/blanks.ts';
import { parseList, parseReplica } from '../../script/service/phrase.ts';
import { frameAt, replicaIds } from '../../script/service/reading.ts';
import { claimHolds, type ScriptState, stretchOf } from '../../script/service/script-state.ts';
import type { ChallengeAct } from '../model/challenge.ts';
import type { Offer } from '../model/challenge-state.ts';
import { findLiars } from './deceit.ts';
import { parseEffect } from './effects.ts';
import { type GameState, hasMovesLeft, isSpent, whyOverBudget } from './state.ts';
import { listToolOffers } from './tools.ts';

/** An act for one replica, type and choice. */
export interface ActVariant extends Omit<Offer, 'refused'> {
  readonly act: ChallengeAct;
  /** Fills `{it}`, `{type}` and `{which}` in a line of the act. */
  readonly bind: (line: ScriptLine) => ScriptLine;
}

const MAX_VARIANTS = 5_000;

export async function listOffers(game: GameState): Promise<readonly Offer[]> {
  const offers = new Map<string, Offer>();
  for (const variant of game.outcome === null ? await listVariants(game) : []) {
    const offer = offers.has(variant.turn) ? null : await createOffer(game, variant);
    if (offer !== null) offers.set(offer.turn, offer);
  }
  return [...offers.values(), ...(game.outcome === null ? listToolOffers(game) : [])];
}

/** @param types the choices for `{type}` where an act names none; default: those in flight */
export async function listVariants({ challenge, scene }: GameState, types?: readonly string[]) {
  const { inFlight } = frameAt(stretchOf(scene));
  const flying = types ?? [...new Set(inFlight.flatMap(({ idle, summary }) => (idle ? [] : summary.type)))];
  const all: ActVariant[] = [];
  for (const act of challenge.acts) {
    const { text, lines, line } = act.label;
    const kinds = (await splitList(scene, singleLine(lines, 'types'))) ?? flying;
    const choices = await splitList(scene, singleLine(lines, 'which'));
    for (const replica of await resolveReplicas(scene, singleLine(lines, 'for'))) {
      const name = replica === null ? null : endpointName(replica);
      const others = (choices ?? replicaIds(scene.run).map(endpointName)).filter((choice) => choice !== name);
      for (const type of text.includes('{type}') ? kinds : [''])
        for (const which of text.includes('{which}') ? others : [''])
          if (all.push(createVariant(act, replica, type, which)) > MAX_VARIANTS)
            throw expectedError(`at most ${MAX_VARIANTS} entries in all menus`, all.length, line);
    }
  }
  return all;
}

/**
 * Null if the act cannot be done now. Only its first line must be possible, because it prepares the others.
 */
export async function createOffer(
  game: GameState,
  { act, bind, ...offer }: ActVariant,
): Promise<Offer | null> {
  const condition = singleLine(act.label.lines, 'if');
  if (condition && !(await nullIfImpossible(claimHolds(game.scene, bind(condition))))) return null;
  const effects = [];
  for (const line of act.steps.filter(({ key }) => key === 'do'))
    effects.push(await nullIfImpossible(atLine(line, () => parseEffect(bind(line).text, game))));
  const [first] = effects;
  const frame = frameAt(stretchOf(game.scene));
  if (!first || first.commands?.some((command) => isRefused(command, frame))) return null;
  if (effects.length === 1 && first.commands?.every((command) => isIdle(command, frame))) return null;
  const commands = effects.flatMap((effect) => effect?.commands ?? []);
  return { ...offer, refused: first.refused ?? overBudget(game, act, commands) };
}

/** The player's liars after these commands. */
export function liarsAfter(
  { liars, scene }: GameState,
  commands: readonly Intervention[],
): readonly ReplicaId[] {
  const { recording, session } = scene.run;
  const timed = commands.map((command) => placeCommand(recording, scene.cursor, command));
  return [...new Set([...liars, ...findLiars(singleCommands(timed, session.scenario.protocol))])];
}

function overBudget(game: GameState, act: ChallengeAct, commands: readonly Intervention[]): string | null {
  const spent = `You may do that only ${act.most === 1 ? 'once' : `${act.most} times`}.`;
  if (hasMovesLeft(game) && isSpent(game, act)) return spent;
  return whyOverBudget(game, liarsAfter(game, commands));
}

function createVariant(
  act: ChallengeAct,
  replica: ReplicaId | null,
  type: string,
  which: string,
): ActVariant {
  const names = new Map([
    ['{it}', replica === null ? '{it}' : endpointName(replica)],
    ['{type}', type],
    ['{which}', which],
  ]);
  const fill = (text: string): string =>
    text.replace(/\{(?:it|type|which)\}/g, (blank, at: number) => {
      const name = names.get(blank) ?? '';
      return /\{\s*"[^"]*"\s*:/.test(normaliseTypography(text).slice(0, at))
        ? name.replace(/^R(?=\d+$)/, '')
        : name;
    });
  const { text } = act.label;
  const isRow = text.endsWith(' {which}');
  return {
    act,
    bind: (line) => ({ ...line, text: fill(line.text) }),
    turn: `${replica === null ? '' : `R${replica}: `}${fill(text)}`,
    replica,
    label: fill(isRow ? text.slice(0, -' {which}'.length) : text),
    choice: isRow ? which : null,
  };
}

async function resolveReplicas(
  scene: ScriptState,
  line: ScriptLine | undefined,
): Promise<readonly (ReplicaId | null)[]> {
  if (line === undefined) return [null];
  if (line.text === 'all') return replicaIds(scene.run);
  const names = (await splitList(scene, line)) ?? [];
  return atLine(line, () => parseList(names.join(), scene.run, parseReplica));
}

/** A comma without a space belongs to a number. */
async function splitList(
  scene: ScriptState,
  line: ScriptLine | undefined,
): Promise<readonly string[] | undefined> {
  if (line === undefined) return undefined;
  const text = await nullIfImpossible(atLine(line, () => filledLabel(line.text, scene, stretchOf(scene))));
  return text === null || text === 'nobody' ? [] : text.split(/, +/);
}

function isRefused(command: Intervention, { replicas }: Frame): boolean {
  // The cast is harmless: a command with other fields is refused when it is checked.
  return refuseCommand(command as Parameters<typeof refuseCommand>[0], replicas, () => true) !== null;
}

/** True if the command would change nothing. */
function isIdle({ do: done, ...fields }: Intervention, { cuts, rules = [] }: Frame): boolean {
  if (done === 'lift') return rulesAfter(rules, { ...fields, do: done }).length === rules.length;
  const { from, to } = fields;
  if (done === 'heal') return cuts.length === 0;
  const isCut = cuts.some(([sender, other]) => sender === from && other === to);
  return done === 'cut' ? isCut : done === 'mend' && !isCut;
}
