/**
 * Exam questions for HotStuff. Each state is a tree of certified blocks, from which the student derives the
 * locks and commits of Algorithm 4. A view has at most one certified block, so its number stands for it.
 */

import { joinWithAnd } from '../../../../core/text/names.ts';
import type { ExamRandom, PackExam, StateDraft } from '../../model/pack/exam.ts';
import { applyWrongRules, firstFound, TWO_STATES, textTable } from '../../model/pack/exam-parts.ts';

/** The parent of each block, in the order of the views. Genesis is block 0. */
type Tree = ReadonlyMap<number, number>;

const INTRO =
  'Four replicas run chained HotStuff (Algorithm 4). One is Byzantine, and may lead any view. A block’s ' +
  'number is its view, and each block carries the QC of its parent. There are no dummy blocks, so a parent ' +
  'is direct only if it is from the previous view.';
// In Algorithm 4, only a QC inside a proposal moves the lock, so the question must say which QCs count.
const SEEN_ALL =
  `${INTRO} A correct replica has seen exactly these blocks. It has a QC for each of them, and has applied ` +
  'the rules for locking and committing to every QC.';

function blockName(block: number): string {
  return block === 0 ? 'genesis' : `b${block}`;
}

/** The block itself comes first, and genesis is left out. */
function ancestry(tree: Tree, block: number): readonly number[] {
  return block === 0 ? [] : [block, ...ancestry(tree, tree.get(block) ?? 0)];
}

/** The newest block that has a descendant this many generations below it. */
function newestAncestor(tree: Tree, generations: number): number {
  return Math.max(0, ...[...tree.keys()].map((block) => ancestry(tree, block)[generations] ?? 0));
}

/** The newest block that begins a chain of this many blocks from consecutive views. */
function newestDirectChain(tree: Tree, length: number): number {
  const begins = (block: number): boolean => ancestry(tree, block + length - 1)[length - 1] === block;
  return Math.max(0, ...[...tree.keys()].filter(begins));
}

function treeBefore(tree: Tree, view: number): Tree {
  return new Map([...tree].filter(([block]) => block < view));
}

/**
 * Whoever votes for a block locks its grandparent, and every later quorum has a correct one of those voters.
 */
function findUnsafeBlock(tree: Tree, generations = 2): number | undefined {
  return [...tree].find(
    ([block, parent]) => parent < newestAncestor(treeBefore(tree, block), generations),
  )?.[0];
}

/** A tree with a fork, which can or cannot occur. */
function randomTree(random: ExamRandom, isPossible = true): Tree | null {
  return firstFound(() => {
    const tree = new Map<number, number>();
    for (let left = random.whole('blocks', 6, 7), view = 0; left > 0; left--) {
      view += random.pick('gap', [1, 1, 1, 1, 2]);
      tree.set(view, [...tree.keys()].at(-random.pick('parent', [1, 1, 1, 1, 2, 2, 3, 4])) ?? 0);
    }
    const forks = tree.size - new Set(tree.values()).size;
    return forks > 0 && forks < 3 && (findUnsafeBlock(tree) === undefined) === isPossible ? tree : null;
  });
}

function showTrees(...trees: readonly Tree[]): Pick<StateDraft, 'states' | 'tables'> {
  return {
    states: trees.map((tree) => [...tree].map((edge) => edge.map(String))),
    tables: trees.map((tree, index) =>
      textTable(
        trees.length > 1 ? `State ${index + 1}` : 'Certified blocks',
        [...tree.keys()].map(blockName),
        [['parent', ...[...tree.values()].map(blockName)]],
      ),
    ),
  };
}

function chainNames(tree: Tree, block: number): readonly string[] {
  return ancestry(tree, block).map(blockName);
}

/** For a question whose answer is a block with its ancestors. */
function offerChains(tree: Tree): Pick<StateDraft, 'states' | 'tables' | 'items' | 'plausible'> {
  const plausible = [0, ...tree.values()].map((block) => chainNames(tree, block));
  return { ...showTrees(tree), items: [...tree.keys()].map(blockName), plausible };
}

function askCommitted(random: ExamRandom): StateDraft | null {
  const tree = randomTree(random);
  const head = tree ? newestDirectChain(tree, 3) : 0;
  if (tree === null || (head === 0 && random.chance('skip', 0.85))) return null;
  return {
    ...offerChains(tree),
    intro: SEEN_ALL,
    prompt: 'Which of these blocks has it committed?',
    right: chainNames(tree, head),
    mistakes: {
      'any three certified blocks in a chain commit the first': chainNames(tree, newestAncestor(tree, 2)),
      'two certified blocks from consecutive views commit the first': chainNames(
        tree,
        newestDirectChain(tree, 2),
      ),
      'a commit does not include the block’s ancestors': chainNames(tree, head).slice(0, 1),
    },
    findings: [
      'A commit needs a chain of three certified blocks from consecutive views. ' +
        (head === 0
          ? 'There is no such chain here.'
          : `The newest such chain is b${head}, b${head + 1}, b${head + 2}. ` +
            `It commits b${head} and all its ancestors.`),
    ],
  };
}

function askParents(random: ExamRandom): StateDraft | null {
  const tree = randomTree(random);
  if (tree === null) return null;
  const blocks = [...tree.keys()];
  const [items, lock, newest] = [blocks.map(blockName), newestAncestor(tree, 1), newestAncestor(tree, 0)];
  const from = (first: number): readonly string[] => blocks.filter((block) => block >= first).map(blockName);
  const extending = blocks.filter((block) => ancestry(tree, block).includes(lock)).map(blockName);
  if (extending.length === from(lock).length) return null;
  return {
    ...showTrees(tree),
    intro: SEEN_ALL,
    prompt:
      `It votes for the first proposal of view ${newest + 1}. ` +
      'Which blocks can be that proposal’s parent?',
    items,
    right: from(lock),
    mistakes: {
      'a block must always extend the locked block': extending,
      'a replica locks on the block with its highest QC': from(newest),
      'it takes three certified blocks to lock the first': from(newestAncestor(tree, 2)),
    },
    plausible: blocks.map(from),
    findings: [
      `The replica is locked on b${lock}, the newest block with a certified child. It votes for a ` +
        `block that extends b${lock}. It also votes for a block on another branch ` +
        `whose QC is from a view after ${lock}.`,
    ],
  };
}

function askSafe(random: ExamRandom): StateDraft | null {
  const tree = randomTree(random);
  if (tree === null) return null;
  const lock = newestAncestor(tree, 2);
  const parents = [...tree.keys()].filter((block) => block >= lock);
  const excludes = (block: number): number | undefined =>
    parents.find((parent) => !ancestry(tree, parent).includes(block));
  const safe = ancestry(tree, lock).filter((block) => excludes(block) === undefined);
  if (lock === 0 || (safe.length === 0 && random.chance('skip', 0.7))) return null;
  return {
    ...offerChains(tree),
    intro:
      `${INTRO} All replicas voted for each of these blocks, and for no others. The correct ones have seen ` +
      'only the QCs inside these blocks.',
    prompt: 'Which of these blocks are certain to be ancestors of every block that is certified from now on?',
    right: safe.map(blockName),
    mistakes: {
      'a block is safe only if the commit rule applies to it': chainNames(tree, newestDirectChain(tree, 3)),
      'a locked block can never be abandoned': chainNames(tree, lock),
      'a block with a certified child is safe': chainNames(tree, newestAncestor(tree, 1)),
    },
    findings: [
      `Voting for a block locks its grandparent, so the correct replicas are locked on b${lock}. ` +
        `A Byzantine leader gets their votes for children of ${joinWithAnd(parents.map(blockName))}, ` +
        'but not of older blocks. So a block is safe exactly if it lies on the chains of all of these, ' +
        'whether or not anybody has committed it.',
    ],
  };
}

function explainPossible(tree: Tree, index: number): string {
  const block = findUnsafeBlock(tree);
  if (block === undefined)
    return (
      `State ${index + 1} can occur. Voting for a block locks its grandparent, and no block here has ` +
      'a parent that is older than such a lock. So everybody can vote for each block in turn.'
    );
  const lock = newestAncestor(treeBefore(tree, block), 2);
  const locking = [...tree.keys()].find((other) => ancestry(tree, other)[2] === lock);
  return (
    `State ${index + 1} cannot occur. At least two correct replicas voted for b${locking}, and so locked ` +
    `b${lock}. They refuse b${block}, which neither extends b${lock} nor carries a newer QC.`
  );
}

function askPossible(random: ExamRandom): StateDraft | null {
  const trees = TWO_STATES.flatMap(() => randomTree(random, random.chance('possible', 0.5)) ?? []);
  if (trees.length < TWO_STATES.length) return null;
  return {
    ...showTrees(...trees),
    intro: INTRO,
    prompt: 'In which of these two states can every block have received a quorum of votes?',
    items: TWO_STATES,
    right: trees.flatMap((tree, index) => (findUnsafeBlock(tree) ? [] : (TWO_STATES[index] ?? []))),
    mistakes: applyWrongRules(TWO_STATES, trees, {
      'two conflicting blocks can never both be certified': () => false,
      'one vote in each view is the only restriction': () => true,
      'voting for a block locks its parent': (tree) => !findUnsafeBlock(tree, 1),
      'voting for a block locks only its great-grandparent': (tree) => !findUnsafeBlock(tree, 3),
    }),
    findings: trees.map(explainPossible),
  };
}

const assumption = 'After a failed view, a correct leader extends the highest QC that a quorum reports.';
const argument =
  'That takes a lying leader. A quorum holds the QC of the committed block, so a correct leader learns ' +
  'of that QC or a newer one on the same branch.';

export const exam: PackExam = {
  topics: { committed: askCommitted, parents: askParents, safe: askSafe, possible: askPossible },
  changes: {
    'commit-on-one': { assumption },
    'view-gaps': { assumption },
    'commit-on-two': { assumption, argument, needsFault: true },
    'lock-ignored': { assumption, argument, needsFault: true },
  },
};
