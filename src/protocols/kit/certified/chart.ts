/** The statechart of a replica in a certified chain. It holds the pacemaker's timers. */
import { setup } from 'xstate';
import type { TimeUs } from '../../../core/kernel/ids.ts';
import { createChart } from '../../../core/replica/chart-runner.ts';

/** The lengths of the timers in the chart of `pacemakerChart`. */
export interface PacemakerTimers {
  /** The time until a replica gives up on its view. */
  readonly view: TimeUs;
  /** The time between two messages that repeat what it knows. */
  readonly routine: TimeUs;
}

/** Makes the statechart for `certifiedChain`. A view has a timer only while a request waits. */
export function pacemakerChart() {
  return createChart(
    setup({
      types: {
        context: {} as PacemakerTimers,
        events: {} as { type: 'waited' | 'drained' | 'entered' | 'voted' | 'joined' },
      },
      actions: { giveUp: () => {}, repeat: () => {}, report: () => {} },
      delays: {
        view: ({ context }) => context.view,
        again: ({ context }) => context.routine,
        status: ({ context }) => 2 * context.routine,
      },
    }).createMachine({
      id: 'pacemaker',
      initial: 'idle',
      context: { view: 1, routine: 1 },
      states: {
        idle: {
          meta: { label: 'idle' },
          description: 'In this model, a view has no timer while no request waits.',
          after: {
            status: {
              target: 'idle',
              reenter: true,
              actions: 'report',
              meta: { label: 'time for a STATUS' },
            },
          },
          on: { waited: { target: 'working', meta: { label: 'a request waits' } } },
        },
        working: {
          meta: { label: 'in a view' },
          description: 'A request waits. A certificate must end the view before the timer does.',
          initial: 'listening',
          states: {
            listening: {
              meta: { label: 'not voted' },
              description: 'The replica has not voted in this view.',
              on: { voted: { target: 'voted', meta: { label: 'it votes for a block' } } },
            },
            voted: { meta: { label: 'voted' }, description: 'Its vote has gone to the next leader.' },
          },
          after: {
            view: { target: 'timed-out', actions: 'giveUp', meta: { label: 'the view timer expires' } },
          },
          on: {
            entered: { target: 'working', reenter: true, meta: { label: 'the next view begins' } },
            joined: { target: 'timed-out', meta: { label: 'it joins others’ TIMEOUTs' } },
            drained: { target: 'idle', meta: { label: 'no request waits' } },
          },
        },
        'timed-out': {
          meta: { label: 'timed out' },
          description: 'The replica has sent TIMEOUT, and votes no more in this view.',
          after: {
            again: {
              target: 'timed-out',
              reenter: true,
              actions: ['repeat', 'report'],
              meta: { label: 'time to resend' },
            },
          },
          on: {
            entered: { target: 'working', meta: { label: 'the next view begins' } },
            drained: { target: 'idle', meta: { label: 'no request waits' } },
          },
        },
      },
    }),
  );
}
