/** Fits the ring of a copy to its box. The build has drawn the ring for a few sizes only. */
import type { Point } from '../../../../app/widgets/geometry/curve.ts';
import { isWideStage, type Layout, stageLayout } from '../../../../app/widgets/geometry/geometry.ts';

/** Takes the nearest drawing, and moves its figures to where the live stage will put them. */
export function fitRing(stage: Element, drawings: readonly HTMLTemplateElement[]): void {
  const { width, height } = stage.getBoundingClientRect();
  const misfit = ({ dataset }: HTMLElement): number =>
    Math.hypot(Number(dataset.width) - width, Number(dataset.height) - height);
  const alike = drawings.filter(({ dataset }) => isWideStage(Number(dataset.width)) === isWideStage(width));
  const [nearest] = alike.toSorted((one, other) => misfit(one) - misfit(other));
  if (nearest === undefined || width * height === 0) return;
  const { content, dataset } = nearest;
  stage.replaceChildren(content.cloneNode(true));
  const replicas = [...stage.querySelectorAll('.replica-figure')];
  const clients = [...stage.querySelectorAll('.client')];
  const layOut = (wide: number, high: number): Layout =>
    stageLayout(replicas.length, clients.length, wide, high, 0, false, isWideStage(wide));
  const drawn = layOut(Number(dataset.width), Number(dataset.height));
  const live = layOut(width, height);
  for (const svg of stage.querySelectorAll('.stage-svg'))
    svg.setAttribute('viewBox', `0 0 ${live.width} ${live.height}`);
  for (const [id, replica] of replicas.entries()) move(replica, drawn.replicas[id], live.replicas[id]);
  for (const part of stage.querySelectorAll('.client, .client + g'))
    move(part, drawn.clients[0], live.clients[0]);
  const wires = live.replicas.flatMap((from, id) =>
    live.replicas.slice(id + 1).map((to) => `M${from.x} ${from.y}L${to.x} ${to.y}`),
  );
  stage.querySelector('.wire')?.setAttribute('d', wires.join(''));
}

function move(figure: Element, from: Point | undefined, to: Point | undefined): void {
  if (from === undefined || to === undefined) return;
  const before = figure.getAttribute('transform') ?? '';
  figure.setAttribute('transform', `translate(${to.x - from.x} ${to.y - from.y}) ${before}`);
}
