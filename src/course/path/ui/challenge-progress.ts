/**
 * Remembers which challenges were solved in this browser. If storage is absent, full or forbidden, the list
 * lasts only for this visit, without a message.
 */
const KEY = 'quorumscope.challenges.1';
const MAX_CHALLENGES = 100;

let solved: readonly string[] | null = null;

export function solvedChallenges(): readonly string[] {
  solved ??= load();
  return solved;
}

export function noteSolved(id: string): void {
  solved = [...new Set([...solvedChallenges(), id])].slice(-MAX_CHALLENGES);
  try {
    localStorage.setItem(KEY, JSON.stringify(solved));
  } catch {
    // Private window or full disk: the list lasts for this visit.
  }
}

/** Keeps only valid ids of whatever was stored. */
function readSolved(stored: unknown): readonly string[] {
  if (!Array.isArray(stored)) return [];
  return stored
    .filter((id) => typeof id === 'string' && /^[a-z][a-z0-9-]{0,63}$/.test(id))
    .slice(0, MAX_CHALLENGES);
}

function load(): readonly string[] {
  try {
    return readSolved(JSON.parse(localStorage.getItem(KEY) ?? 'null'));
  } catch {
    return [];
  }
}
