/**
 * The schema of scenario and session files, version 1. It is a stable contract: keys and values may be added,
 * but never changed. This file defines shapes, ranges and defaults; cross-check.ts checks fields against each
 * other.
 */

import * as v from 'valibot';
import { VALUE_NAME } from '../kernel/form.ts';
import { MAX_NAME_LENGTH, MAX_REPLICA_NAME_LENGTH, SPELLING_CONTROLS } from '../kernel/ids.ts';
import type { Declaration } from '../kernel/operation.ts';
import { sharedProperties } from '../kernel/verdicts/property.ts';
import { commentaryEntries } from './captions.ts';
import { createCommandSchema } from './command-schema.ts';
import { EDITION } from './edition.ts';
import {
  choice,
  flag,
  integer,
  list,
  matching,
  milliseconds,
  object,
  operatorName,
  orQuoted,
  record,
  replica,
  respelled,
  text,
  weight,
  withDescription,
} from './fields.ts';
import { matchId, normaliseId, offerIds } from './ids.ts';
import { limits } from './limits.ts';
import { networkSchema } from './network-schema.ts';
import { optionsSchema } from './options-schema.ts';
import { createDamageEntries, createOpeningSchema, createRowSchema } from './rows/row-schema.ts';

const name = /^[A-Za-z0-9][A-Za-z0-9._-]*$/;

/** Its case is corrected once the protocol is known. */
function builtInId(words: string, description = '') {
  return respelled(matching(name, words, description), (typed) => typed.trim());
}

const replicas = v.pipe(list(replica, limits.maxReplicas), v.minLength(1, 'at least one replica'));

const protocol = object(
  {
    id: builtInId('the id of a protocol', 'The name of the protocol, in small letters.'),
    replicas: integer(
      limits.minReplicas,
      limits.maxReplicas,
      'n. It decides f, the number of faults that the protocol tolerates.',
    ),
    faults: v.exactOptional(
      integer(
        0,
        limits.maxReplicas - 1,
        'f. Set it to see a cluster that is too small for its faults, such as n = 3 with f = 1.',
      ),
    ),
    weights: v.exactOptional(list(weight, limits.maxReplicas, 'By replica, at the start. Default: 1 each.')),
    operators: v.exactOptional(
      list(object({ name: operatorName, replicas }), limits.maxReplicas, 'Who runs which replicas.'),
    ),
    bugs: v.optional(list(builtInId('the name of a bug'), 64, 'Rules removed from the protocol.'), []),
    options: v.optional(optionsSchema, {}),
  },
  'Which protocol runs, on how many replicas.',
);

const applicationBugs = v.exactOptional(
  list(
    object({
      bug: builtInId('the name of a bug'),
      replicas,
    }),
    64,
    'Mistakes in the ledger of some replicas.',
  ),
);

function createSourceSchema({ workloads = [] }: Declaration) {
  const builtins = ['transfers', ...workloads].map((workload) => `builtin:${workload}`);
  const source = matching(
    new RegExp(`^(${builtins.join('|')}|inline|file:.{1,200})$`),
    `${builtins.map((builtin) => `"${builtin}"`).join(', ')}, "inline" or "file:" and a name`,
    'Source of the rows. Default: "inline" if there are commands, else "builtin:transfers".',
  );
  return v.exactOptional(
    respelled(source, (typed) =>
      typed.startsWith('file:') ? typed : matchId(typed, [...builtins, 'inline']),
    ),
  );
}

const pace = {
  clients: v.optional(integer(1, limits.clients, 'The number of clients.'), 1),
  everyMs: v.optional(milliseconds(0, limits.delayMs, 'Time between the requests of one client.'), 50),
  count: v.exactOptional(
    integer(
      0,
      limits.rows,
      'Requests of all clients together. Default: all rows, which are 200 if they are built in.',
    ),
  ),
};

const requestBytes = integer(
  0,
  limits.requestBytes,
  'Bytes added to each request wherever it travels, so that it stands for a batch. Default: 0.',
);

const valueNames = list(
  matching(VALUE_NAME, 'a name of up to 12 characters without spaces'),
  limits.valueNames,
  'By client: what the page calls its first value. Default: A, B and so on.',
);

/** Accents, vowel signs and joiners belong to the character before them, and have only a generous limit. */
function createNamesSchema(length: number) {
  const character = String.raw`[^\p{C}\p{M}{}][\p{M}${SPELLING_CONTROLS}]*`;
  return record(
    matching(/^(0|[1-9][0-9]{0,9})$/, 'a number as the key'),
    matching(
      new RegExp(String.raw`^(?!\s)(?=[\s\S]{1,${4 * length}}$)\p{M}*(?:${character}){0,${length}}$`, 'u'),
      `a name of 1 to ${length} characters without braces, control characters or a leading space`,
    ),
    'an object such as {"1": "Alice"}',
  );
}

const MAX_OFFSET = 1e15;

const displayNames = object(
  {
    accounts: v.exactOptional(createNamesSchema(MAX_NAME_LENGTH)),
    replicas: v.exactOptional(createNamesSchema(MAX_REPLICA_NAME_LENGTH)),
    keepClientIds: v.exactOptional(flag('Clients stay c0 and c1, although accounts have names.')),
    slotOffset: v.exactOptional(integer(-limits.maxReplicas, MAX_OFFSET, 'Added to each slot shown.')),
    viewOffset: v.exactOptional(
      integer(-limits.maxReplicas, MAX_OFFSET, 'Added to each view, term, round or ballot shown.'),
    ),
    viewDecimals: v.exactOptional(integer(0, 3, 'With 1, ballot 31 is shown as 3.1.')),
  },
  'What the page calls accounts and replicas, by their numbers. Names change no hash.',
);

const dashed = '[a-z0-9]+(-[a-z0-9]+)*';

function describeProperties({ input }: v.BaseIssue<unknown>): string {
  return `a property (${offerIds(sharedProperties, input)}, or protocol/name)`;
}

const propertyPattern = new RegExp(`^(${sharedProperties.join('|')}|${dashed}/${dashed})$`, 'u');

const propertyId = respelled(
  v.pipe(v.string(describeProperties), v.regex(propertyPattern, describeProperties)),
  normaliseId,
);

const until = object(
  {
    quiet: v.optional(flag('End when nothing is in flight, no request waits and no election is due.'), true),
    commits: v.exactOptional(integer(1, limits.rows, 'End after so many commits; null slots do not count.')),
    ms: v.exactOptional(
      milliseconds(
        0.001,
        limits.untilMs,
        'End at this simulated time. Default: 60,000, and 300 for each request above 200, ' +
          'but at least 30,000 after the last command.',
      ),
    ),
    violated: v.exactOptional(withDescription(propertyId, 'The name of a verdict.')),
  },
  'The run ends at the first of these. A violated verdict ends it too, unless it only counts the votes of ' +
    'too many liars. If `violated` names a verdict, only that one ends the run.',
);

const expectation = object(
  {
    verdicts: v.optional(record(propertyId, choice(['holds', 'violated', 'pending'])), {}),
    commits: v.exactOptional(integer(0, limits.rows, 'Committed slots, null slots left out.')),
    view: v.exactOptional(
      integer(0, Number.MAX_SAFE_INTEGER, 'The highest view that f + 1 honest replicas reached.'),
    ),
  },
  'What must be true at the end. Empty: no verdict is violated.',
);

/** Editors find the JSON Schema by this address. It has no effect on the run. */
const $schema = v.exactOptional(text(limits.noteCharacters, 'Address of this JSON Schema, for editors.'));

const note = object(
  {
    cursor: integer(0, limits.cursor, 'The moment that the note belongs to: the number of events before it.'),
    text: v.pipe(text(limits.noteCharacters), v.regex(/\S/, 'a text that is not empty')),
    cue: v.exactOptional(flag('A cue: the keys of a lecture stop here.')),
  },
  'A sentence pinned to a moment of the run.',
);

/** A session of a newer version may need scenarios and rules that this version lacks. */
export const editionSchema = v.pipe(
  integer(1, limits.edition, 'Edition of the catalogue and the rules that made the file. Default: 1.'),
  v.maxValue(EDITION, `edition ${EDITION} or less, which this version knows`),
);

/** Notes of a session, in any order. */
const notesSchema = list(note, limits.notes);

const about = {
  version: orQuoted(v.literal(1, '1')),
  id: v.pipe(
    matching(name, 'a name of letters, digits, dots, dashes and underscores', 'Any name for the scenario.'),
    v.maxLength(limits.idCharacters, `at most ${limits.idCharacters} characters`),
  ),
  title: v.optional(text(limits.titleCharacters), ''),
  story: v.optional(list(text(limits.sentenceCharacters), limits.sentences, 'Three sentences.'), []),
  seed: v.optional(integer(0, Number.MAX_SAFE_INTEGER, 'The seed of every random choice in the run.'), 42),
  protocol,
  network: v.optional(networkSchema, {}),
};

const hidden = v.exactOptional(
  withDescription(
    choice(['equivocate']),
    'How one replica lies from the beginning; the seed decides which one.',
  ),
);

/** The shapes of files whose rows are operations of `application`. They are built once. */
export function getSchemas(application: Declaration): Schemas {
  const schemas = built.get(application) ?? buildSchemas(application);
  built.set(application, schemas);
  return schemas;
}

const built = new WeakMap<Declaration, Schemas>();

function buildSchemas(application: Declaration) {
  const row = createRowSchema(application);
  const command = createCommandSchema(row, createDamageEntries(application));
  const commands = v.optional(
    list(command, limits.commands, 'What happens to the run from outside, and when.'),
    [],
  );
  const rows = list(row, limits.rows, 'Rows, if the source is "inline".');
  const opening = list(
    createOpeningSchema(application),
    limits.openings,
    'Balances before the first request. Default: none.',
  );
  const workload = object(
    {
      source: createSourceSchema(application),
      commands: v.optional(rows, []),
      opening: v.optional(opening, []),
      ...pace,
      requestBytes: v.exactOptional(requestBytes),
      names: v.exactOptional(valueNames),
    },
    'The requests of the clients.',
  );
  const scenario = object({
    ...about,
    workload: v.optional(workload, {}),
    applicationBugs,
    commands,
    hidden,
    until: v.optional(until, {}),
    expect: v.optional(expectation, {}),
    names: v.exactOptional(displayNames),
    ...commentaryEntries,
    $schema,
  });
  return { row, command, scenario, session: createSessionSchema(commands) };
}

function createSessionSchema<Commands extends v.GenericSchema>(commands: Commands) {
  /** A scenario inside a session is checked separately. */
  const scenario = v.union(
    [respelled(matching(name, 'a name'), normaliseId), record(v.string(), v.unknown())],
    'the id of a scenario or a scenario',
  );
  const run = {
    seed: v.exactOptional(integer(0, Number.MAX_SAFE_INTEGER, 'Overrides the seed of the scenario.')),
    commands,
    notes: v.exactOptional(notesSchema),
    edition: v.exactOptional(editionSchema),
  };
  const branch = object({
    id: integer(1, limits.cursor, 'The number of the branch.'),
    from: v.exactOptional(integer(1, limits.cursor, 'The number of the branch that it leaves.')),
    cursor: v.exactOptional(integer(0, limits.cursor, 'The number of events before it leaves that branch.')),
    seen: v.exactOptional(integer(0, limits.cursor, 'The number of its events that were shown.')),
    title: v.exactOptional(text(limits.noteCharacters, 'What it is, if it runs another scenario.')),
    run: v.exactOptional(
      object({ scenario: v.exactOptional(scenario), ...run }, 'Absent in the branch that is open.'),
    ),
  });
  const branches = list(
    branch,
    limits.branches,
    'All branches, if there are several. Only the page reads them.',
  );
  const cursor = integer(0, limits.cursor, 'The number of events after which the page opens the session.');
  return object({
    version: orQuoted(v.literal(1, '1')),
    session: object({
      scenario,
      ...run,
      branches: v.exactOptional(branches),
      cursor: v.exactOptional(cursor),
    }),
    $schema,
  });
}

type Schemas = ReturnType<typeof buildSchemas>;
/** What the schemas return. Defaults that depend on other fields are still missing. */
export type WrittenScenario = v.InferOutput<Schemas['scenario']>;
export type WrittenCommand = v.InferOutput<Schemas['command']>;

/** A scenario as it is written in a file. Fields with a default may be missing. */
export type ScenarioSource = v.InferInput<Schemas['scenario']>;
