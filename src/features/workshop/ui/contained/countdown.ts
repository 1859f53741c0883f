/** A time limit that counts second by second, so that a frozen or sleeping page does not use it up. */

/** Returns the function that begins the count again. The signal ends it. */
export function startCountdown(seconds: number, signal: AbortSignal, onEnd: () => void): () => void {
  let left = seconds;
  function tick(): void {
    if (signal.aborted) return;
    if (--left <= 0) onEnd();
    else setTimeout(tick, 1_000);
  }
  setTimeout(tick, 1_000);
  return () => {
    left = seconds;
  };
}
