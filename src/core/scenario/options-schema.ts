/** The schema of a protocol's options: those that all protocols share, and the shape of its own. */
import * as v from 'valibot';
import { SHARED_SETTINGS } from '../kernel/options.ts';
import {
  choice,
  flag,
  integer,
  list,
  matching,
  milliseconds,
  object,
  orQuoted,
  plainOr,
  record,
  respelled,
  withDescription,
} from './fields.ts';
import { limits } from './limits.ts';

const BY_REPLICA = 'One timeout for each replica. A short list repeats.';

const time = orQuoted(v.number('a number of milliseconds'));
const range = object({ min: time, max: time }, 'The shortest and the longest time of a random timeout.');
const requestTimeout = milliseconds(0.001, limits.delayMs, 'A timeout.');

/** The other letters are corrected once the protocol is known. */
const optionName = respelled(matching(/^[a-z][A-Za-z0-9]{0,31}$/, 'the name of an option'), (typed) =>
  typed.trim().replace(/^[A-Z]/, (letter) => letter.toLowerCase()),
);

const ownOptions = record(
  optionName,
  v.union(
    [
      orQuoted(v.number()),
      orQuoted(v.boolean()),
      v.string(),
      range,
      list(plainOr(time, range), limits.maxReplicas, BY_REPLICA),
    ],
    'a number, true, false, a text, a range with "min" and "max", or a list of timeouts',
  ),
);

const { checkpointInterval, tentative } = SHARED_SETTINGS;

export const optionsSchema = object(
  {
    checkpointInterval: v.optional(
      integer(1, limits.checkpointInterval, checkpointInterval.says),
      checkpointInterval.default,
    ),
    windowSlots: v.exactOptional(
      integer(
        1,
        limits.windowSlots,
        'L: how far slots may run ahead of the stable checkpoint. Default: 2 K.',
      ),
    ),
    requestTimeoutMs: v.optional(
      withDescription(
        plainOr(requestTimeout, list(requestTimeout, limits.maxReplicas, BY_REPLICA)),
        'First timeout of a waiting request, or a list with one for each replica.',
      ),
      400,
    ),
    clientRetryMs: v.optional(
      milliseconds(0.001, limits.delayMs, 'Time after which a client without a result asks all replicas.'),
      300,
    ),
    authenticator: v.optional(
      withDescription(choice(['simulated', 'ed25519']), 'How messages are signed.'),
      'simulated',
    ),
    tentative: v.optional(flag(tentative.says), tentative.default),
    quota: v.exactOptional(
      integer(2, limits.quota, 'Lowers quotas, such as the blocks in one answer, so that a test fills them.'),
    ),
    own: v.exactOptional(withDescription(ownOptions, 'Options that only this protocol has.')),
  },
  'Options of the protocol.',
);
