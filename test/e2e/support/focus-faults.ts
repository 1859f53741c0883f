/**
 * Finds where the picture of a lesson fails its focus: a name of the caption whose things are not drawn or
 * not in focus, and a message that covers a label. It needs no second play of the step.
 */
import type { WatchedCanvas } from './canvas-words.ts';

/**
 * Runs in the page, after the canvas is painted. Messages are drawn from the frame, which the tests in Node
 * read.
 */
export async function focusFaults(): Promise<string[]> {
  await new Promise(requestAnimationFrame);
  const { focus, frame } = quorumscope.player.store.getState();
  const isInView = (element: Element): boolean => {
    const { top, bottom, width } = element.getBoundingClientRect();
    const room = element.closest('.board, .picture, .run-pair, .payments-key')?.getBoundingClientRect();
    return (
      width > 0 && room !== undefined && (top + bottom) / 2 > room.top && (top + bottom) / 2 < room.bottom
    );
  };
  const strong = [
    ...document.querySelectorAll(
      ':is(.picture, .run-pair, .payments-key) [data-focus]:not([data-focus=out])',
    ),
  ]
    .filter(isInView)
    .flatMap((element) => element.getAttribute('data-marks')?.split('|') ?? []);
  const diagram = document.querySelector<WatchedCanvas>('.timeline.is-figure canvas');
  /** The diagram writes the name of each line. Its arrows, like the ring's messages, follow the frame. */
  const isPainted = (key: string): boolean => {
    const [kind, end] = key.split(' ');
    // Two runs draw no board. Their rings mark only replicas, and their diagrams name only the lanes that
    // fit.
    if (document.querySelector('.inbox-pair')) return !/^endpoint \d/.test(key);
    if (document.querySelector('.time-pair .time-lanes')) return true;
    if (diagram === null || kind !== 'endpoint') return ['message', 'type', 'value'].includes(kind);
    const { accounts = {}, replicas = {} } = frame.names ?? {};
    const labels = /^c/.test(end) ? [end, ...Object.values(accounts)] : [replicas[end] ?? `R${end}`];
    return diagram.written?.some(({ text }) => labels.includes(text.replace(' …', ''))) === true;
  };
  // A phone shows one of two views, and a name may point at the other.
  const isPartial = innerWidth <= 760 && document.querySelector('.one-view, .card-box') !== null;
  const missing = (isPartial ? [] : (focus?.names ?? [])).filter(({ marks }) => {
    const wanted = marks.filter((key) => focus.marks[key]);
    return wanted.length > 0 && !wanted.some((key) => isPainted(key) || strong.includes(key));
  });
  const canvas = document.querySelector<HTMLCanvasElement>('.picture .stage-canvas');
  if (canvas?.clientHeight && Math.abs(canvas.height / devicePixelRatio - canvas.clientHeight) > 1)
    return ['the messages are painted for another size'];
  /** A mark is a painted square of this many px. Arrows, arcs and letters are thinner. */
  const SOLID = 6;
  const isCovered = (label: Element): boolean => {
    // A liar's choice may hide the messages.
    if (!canvas?.clientWidth || !canvas.checkVisibility({ visibilityProperty: true })) return false;
    const [box, all] = [label.getBoundingClientRect(), canvas.getBoundingClientRect()];
    const scale = canvas.width / all.width;
    // The box of a line is higher than its letters.
    const area = [box.left - all.left, box.top - all.top + box.height / 5, box.width, 0.6 * box.height];
    const [x, y, width, height] = area.map((length) => Math.max(1, Math.round(length * scale)));
    const { data } = canvas.getContext('2d').getImageData(x, y, width, height);
    const sides: number[] = [];
    for (let at = 0; at < width * height; at++) {
      const before =
        at % width === 0 ? [0] : [sides[at - 1], sides[at - width] ?? 0, sides[at - width - 1] ?? 0];
      sides.push(data[4 * at + 3] > 50 ? 1 + Math.min(...before) : 0);
    }
    return sides.some((side) => side >= SOLID * scale);
  };
  const covered = [...document.querySelectorAll('.picture .stage text')].filter(isCovered);
  return [
    ...missing.map(({ text }) => `not drawn in focus: ${text}`),
    ...covered.map(({ textContent }) => `covered by a mark: ${textContent}`),
  ];
}
