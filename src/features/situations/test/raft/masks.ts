/** Turns a whole state into a table that says only some of it. */

export function createRandom(seed) {
  let state = seed;
  return (bound) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
}

/**
 * Each row has `cells`, `isOpen` and `isDown`. Its `term` and `commit` are absent if the table hides them.
 */
export function hideParts(servers, below) {
  const termPercent = [0, 50, 100][below(3)];
  const commitPercent = [0, 30, 100][below(3)];
  const openPercent = [0, 25, 50][below(3)];
  const downPercent = [0, 25][below(2)];
  return servers.map(({ log, term, commit }) => {
    const isOpen = below(100) < openPercent;
    const shown = [...log].slice(0, isOpen ? below(log.length + 1) : log.length).map(String);
    // A question mark in the last place would stand for any number of entries.
    const mayHide = (at) => openPercent > 0 && (isOpen || at < shown.length - 1);
    return {
      cells: shown.map((cell, at) => (mayHide(at) && below(8) === 0 ? '?' : cell)),
      isOpen,
      isDown: below(100) < downPercent,
      term: below(100) < termPercent ? term : undefined,
      commit: below(100) < commitPercent ? commit : undefined,
    };
  });
}

/** The text that `ask` and `solve` take. */
export function printRows(rows) {
  const lines = rows.map(({ cells, isOpen, isDown, term, commit }) => {
    const details = [term !== undefined && `t${term}`, commit !== undefined && `c${commit}`];
    return [...cells, isOpen && '?', ...details, isDown && 'down'].filter(Boolean).join(' ');
  });
  return lines.join('; ');
}
