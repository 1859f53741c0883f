/** The sentences of the three worlds. Those about a result are made from the runs. */
import { joinWithAnd } from '../../../core/text/names.ts';
import { type GeneralsWorld, pairWorlds, type WorldPair, type WorldsSettings } from '../model/worlds.ts';

export const armyWords: Readonly<Record<WorldsSettings['army'], string>> = {
  three: 'Three',
  four: 'Four',
  signed: 'Three who sign',
};

export const tieWords: Readonly<Record<WorldsSettings['tie'], string>> = {
  retreat: 'retreats',
  attack: 'attacks',
  obey: 'obeys R0',
};

export const lesson = { hash: '#/lesson/three-generals', title: 'Lesson: the Byzantine generals' } as const;

export const proof: readonly string[] = [
  'In world 1, the commander is honest and orders attack, so R1 must attack.',
  'In world 3, the commander is honest and orders retreat, so R2 must retreat.',
  'In world 2, R1 hears what it hears in world 1, and R2 what it hears in world 3. So R1 attacks, and R2 ' +
    'retreats. Both are honest, and they disagree.',
  'More messages would not help, because each liar can keep saying what it would honestly say in world 2.',
  'Three groups of f generals face the same problem, so tolerating f liars takes 3f + 1 generals.',
];

/** What the honest lieutenants of a world must do. */
export function dutyWords({ liar, order, seats }: GeneralsWorld): string {
  const honest = seats.filter(({ replica }) => replica !== liar).map(({ replica }) => `R${replica}`);
  return `${joinWithAnd(honest)} must ${liar === 0 ? 'agree' : order}`;
}

export function pairWords({ replica, world, isSame }: WorldPair): string {
  const worlds = `worlds ${world} and ${world + 1}`;
  return isSame ? `R${replica} hears the same in ${worlds}.` : `R${replica} can tell ${worlds} apart.`;
}

function describeViolation({ liar, order }: GeneralsWorld, number: number): string {
  return liar === 0
    ? `In world ${number}, the honest lieutenants make different decisions.`
    : `In world ${number}, an honest lieutenant disobeys an honest commander’s order to ${order}.`;
}

/** The answer to the lab’s question, and its reason. */
export function answerWords(worlds: readonly GeneralsWorld[]): {
  readonly says: string;
  readonly reasons: readonly string[];
} {
  const broken = worlds.flatMap((world, before) =>
    world.broken.length > 0 ? describeViolation(world, before + 1) : [],
  );
  const pairs = pairWorlds(worlds);
  const isForged = worlds.some(({ seats }) =>
    seats.some(({ heard }) => heard.some((report) => report.isRefused)),
  );
  const reason = pairs.every(({ isSame }) => isSame)
    ? 'A lieutenant who hears the same messages makes the same decision, so every rule fails somewhere.'
    : isForged
      ? 'A lieutenant cannot forge an order, so two signed orders prove that the commander lies.'
      : 'One more honest witness is enough, although a lieutenant may never learn who lied.';
  return {
    says:
      broken.length > 0
        ? `No. ${broken.join(' ')}`
        : `With ${isForged ? 'signatures' : 'a third lieutenant'}, the guarantees hold in all three worlds.`,
    reasons: [pairs.map(pairWords).join(' '), reason],
  };
}
