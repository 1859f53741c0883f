/**
 * Pointer and keys on the stage. The nearest message within 12 px wins, then a replica or client, then a
 * link. Pressing pauses the run, so that a moving mark can be hit.
 */
import {
  type KeyboardEvent,
  type MouseEvent as ReactMouseEvent,
  type PointerEvent as ReactPointerEvent,
  type RefObject,
  useState,
} from 'react';
import type { ClientId } from '../../core/kernel/ids.ts';
import type { FaultTarget } from '../../session/frames/fault-tools.ts';
import { isSameRequest, type RequestId } from '../../session/frames/requests.ts';
import { useActions, usePage } from '../store/hooks/use-store.ts';
import { selectPlaying } from '../store/state/state.ts';
import { selectCanFollow } from '../store/state/subject.ts';
import type { Point } from '../widgets/geometry/curve.ts';
import type { Layout } from '../widgets/geometry/geometry.ts';
import { type LinkEnds, linkAt, linkKey } from '../widgets/geometry/link-words.ts';
import { useGestures, useIsChoiceAlone, useReplicaClick } from './gestures/gestures.ts';
import { useStroke } from './links/use-stroke.ts';
import type { Target } from './messages/mark.ts';
import type { MessageLayer } from './messages/message-layer.ts';

export function useStagePointer(layer: RefObject<MessageLayer | null>, layout: Layout) {
  const { store } = usePage();
  const actions = useActions();
  const [link, setLink] = useState<LinkEnds | null>(null);
  const stroke = useStroke(layout);
  const { editable = false } = useGestures();
  const onReplica = useReplicaClick();
  const hidesMessages = useIsChoiceAlone();

  const pointOf = (event: ReactMouseEvent): Point => {
    const { left, top, width, height } = event.currentTarget.getBoundingClientRect();
    return {
      x: ((event.clientX - left) * layout.width) / Math.max(1, width),
      y: ((event.clientY - top) * layout.height) / Math.max(1, height),
    };
  };
  const under = (event: ReactMouseEvent): Target | null =>
    hidesMessages ? null : (layer.current?.point(pointOf(event)) ?? null);
  const showLink = (next: LinkEnds | null) =>
    setLink((before) => (before && next && linkKey(before) === linkKey(next) ? before : next));
  const pickFigure = ({ element, replica, request, selection }: Figure): void => {
    const state = store.getState();
    const followed = state.frame?.followed;
    if (replica !== undefined) onReplica(replica, element);
    else if (request && editable && !state.activeTool && selectCanFollow(state)) {
      const isFollowed = followed && 'client' in followed && isSameRequest(followed, request);
      void actions.follow(isFollowed ? null : request);
    } else void actions.pickTarget(selection);
  };

  const handlers = {
    onPointerMove(event: ReactPointerEvent) {
      if (stroke.extend(pointOf(event))) return;
      const target = under(event);
      const isEmpty = target === null && findFigure(event.target) === null;
      // The last link stays over empty space, so that somebody with a magnifier can move to its description.
      showLink(editable && isEmpty && !hidesMessages ? (linkAt(layout, pointOf(event)) ?? link) : null);
    },
    onPointerUp: stroke.end,
    onPointerCancel: stroke.cancel,
    onPointerLeave() {
      layer.current?.point(null);
      showLink(null);
    },
    onPointerDown(event: ReactPointerEvent) {
      // A finger's stroke ends without a click, and must not swallow the next one.
      stroke.wasDrawn();
      if (!editable && !store.getState().activeTool) return;
      const target = under(event);
      if (target !== null && selectPlaying(store.getState())) actions.pause();
      const figure = findFigure(event.target);
      const isEmpty = target === null && figure === null;
      const tool = store.getState().activeTool?.tool ?? 'partition';
      // A ring full of messages has no empty place, so the tool may also begin on one.
      const isFree = store.getState().activeTool ? figure === null : isEmpty;
      // Only the first finger draws, and no other tool cuts links.
      if (tool === 'partition' && isFree && event.isPrimary && event.button === 0)
        stroke.begin(pointOf(event), event);
    },
    onClick(event: ReactMouseEvent) {
      if (stroke.wasDrawn()) return;
      const figure = findFigure(event.target);
      // Where replicas are answers, moves or targets, a message beside one must not take its click.
      // Neither must one that has just left the row of a payment.
      const prefersMessage = editable && !store.getState().activeTool && !figure?.request;
      const target = prefersMessage || figure === null ? under(event) : null;
      // The tooltip would cover what the tool does.
      if (store.getState().activeTool) layer.current?.point(null);
      if (target !== null) void actions.pickTarget({ kind: 'message', id: target.id });
      else if (figure !== null) pickFigure(figure);
      else actions.closeReason();
    },
    onKeyDown(event: KeyboardEvent) {
      const figure = findFigure(event.target);
      if (figure === null || (event.key !== 'Enter' && event.key !== ' ')) return;
      pickFigure(figure);
      event.preventDefault();
    },
  };
  return { handlers, link, stroke: stroke.shown };
}

interface Figure {
  readonly element: Element;
  readonly replica?: number;
  /** Only a row of the list of payments has one. */
  readonly request?: RequestId;
  readonly selection: FaultTarget;
}

function findFigure(target: EventTarget): Figure | null {
  const element = target instanceof Element ? target.closest('[data-replica],[data-client]') : null;
  if (element === null) return null;
  const replica = element.getAttribute('data-replica');
  if (replica !== null)
    return { element, replica: Number(replica), selection: { kind: 'replica', replica: Number(replica) } };
  const client = element.getAttribute('data-client') as ClientId;
  const timestamp = element.getAttribute('data-timestamp');
  const row = timestamp !== null && { request: { client, timestamp: Number(timestamp) } };
  return { element, ...row, selection: { kind: 'client', client } };
}
