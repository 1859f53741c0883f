/** Lets the page answer and draw in the middle of long work. */

/** A timer would wait a second or more while the tab is hidden. */
export function nextTask(): Promise<unknown> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = resolve;
    port2.postMessage(null);
  });
}
