/** A text about the end of a run calls a payment by its letter only while the picture shows that letter. */
import type { Board } from '../../session/frames/board.ts';
import type { Frame } from '../../session/frames/frame.ts';
import type { Outcome, RequestOutcome } from '../../session/frames/outcome.ts';
import type { OutcomeReport } from '../../session/frames/outcome-report.ts';

/**
 * The letters on the board, in a liar's options and in the list of payments. Of the list, only the first row
 * counts, because the others may get no room.
 */
export function listShownLetters({ board, choices = [], letters, requests }: Frame): readonly string[] {
  const drawn = [...listDrawn(board), ...listDrawn(board?.strip), ...(requests?.rows.slice(0, 1) ?? [])];
  const offered = choices.flatMap(({ options }) => options.map(({ value }) => value && letters?.[value]));
  return [...new Set([...drawn.map(({ letter }) => letter), ...offered].flatMap((letter) => letter || []))];
}

function listDrawn(board: Board | null | undefined): readonly { readonly letter?: string | undefined }[] {
  if (!board) return [];
  return 'blocks' in board ? board.blocks : board.rows.flatMap(({ cells }) => cells);
}

/** Every request whose letter is not shown is named by its payer. */
export function withShownLetters(outcome: Outcome, shown: readonly string[]): Outcome {
  const requests = outcome.requests.map((request) =>
    request.name !== null && shown.includes(request.name)
      ? request
      : { ...request, name: null, byPayer: nameByPayer(request, outcome) },
  );
  return { ...outcome, requests };
}

export function reportWithShownLetters(report: OutcomeReport, shown: readonly string[]): OutcomeReport {
  return {
    ...report,
    outcome: withShownLetters(report.outcome, shown),
    usual: withShownLetters(report.usual, shown),
    effects: report.effects.map((one) => ({ ...one, without: withShownLetters(one.without, shown) })),
  };
}

/** "client c0’s request", with its number if the client has several. */
export function nameByPayer({ client, timestamp }: RequestOutcome, { requests }: Outcome): string {
  const hasSeveral = requests.some((other) => other.client === client && other.timestamp !== timestamp);
  return `client ${client}’s request${hasSeveral ? ` ${timestamp}` : ''}`;
}
