/** Bad traces: clients accept results that no honest replica gave. */

import { a, type BadTrace, b, begun } from './shared.ts';
import type { TraceBuilder } from './trace-builder.ts';

export const clients: readonly BadTrace[] = [
  {
    property: 'client-sound',
    title: 'accepted what was not the result',
    trace: begun().decide(2, 1, a, { receipt: 'aa' }).accept(a, 'bb'),
    replicas: [2],
    because: /^c0's request 1 gave aa at R2, the client accepted bb\.$/,
  },
  {
    property: 'client-sound',
    title: 'the result comes after the acceptance',
    trace: begun().accept(a, '0011').decide(2, 1, a, { receipt: '0022' }),
    replicas: [2],
    because: /^c0's request 1 gave …22 at R2, the client accepted …11\.$/,
  },
  {
    property: 'client-sound',
    title: 'two correct replicas have different results, and the client accepted the first',
    trace: begun().decide(1, 1, a, { receipt: 'aa' }).decide(2, 1, a, { receipt: 'bb' }).accept(a, 'aa'),
    replicas: [2],
    because: /gave bb at R2, the client accepted aa\.$/,
  },
  {
    property: 'client-sound',
    title: 'liars alone vouch for it, and no honest replica has executed it',
    trace: twoLiars().accept(a),
    replicas: [0, 1],
    because:
      /^c0 accepted a result of its request 1 from R0 and R1 alone, which lie; no honest replica has executed it\.$/,
  },
  {
    property: 'client-sound',
    title: 'liars alone executed the request, and the others go on without it',
    trace: twoLiars()
      .decide(0, 1, a, { unsent: true })
      .accept(a)
      .decide(2, 1, b, { voters: [0, 2, 3] }),
    replicas: [0, 1],
    because: /from R0 and R1 alone, which lie; R2 is past slot 1 without it\.$/,
  },
];

/** R0 and R1 lie. */
function twoLiars(): TraceBuilder {
  return begun()
    .command({ do: 'behave', replica: 0, as: 'liar' })
    .command({ do: 'behave', replica: 1, as: 'liar' });
}
