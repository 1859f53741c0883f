/** Small valid scenario and session files that use every key of the format, and changes to them. */

import { known } from '../../src/assembly/known.ts';
import type { OperationField } from '../../src/core/kernel/operation.ts';
import type { JsonPath } from '../../src/core/scenario/problem.ts';

export interface Sample {
  readonly file: object;
  /** The part that other samples lack. */
  readonly at: JsonPath;
}

/** A protocol with weights and changes of members, if the registry has one. */
export const weighted = Object.keys(known.protocols).find(
  (id) => known.protocols[id]?.cluster.members?.weighted,
);

const min = {
  version: 1,
  id: 'x',
  protocol: { id: weighted ?? 'pbft', replicas: 4, operators: [{ name: 'acme', replicas: [1] }] },
};

const parts = {
  title: 'A title',
  story: ['A sentence.'],
  names: {
    accounts: { 1: 'Alice' },
    replicas: { 0: 'S1' },
    slotOffset: 19,
    viewOffset: 4,
    viewDecimals: 1,
    keepClientIds: true,
  },
  seed: 7,
  $schema: 'scenario.schema.json',
  hidden: 'equivocate',
  captions: [{ on: 'decided', replica: 1, slot: 1, times: 2, say: 'Now.' }],
  conclusion: 'So.',
  applicationBugs: known.application.bugs?.slice(0, 1).map(({ id }) => ({ bug: id, replicas: [1] })),
  until: { quiet: true, commits: 2, ms: 100, violated: 'agreement' },
  expect: { verdicts: { agreement: 'holds' }, commits: 1, view: 0 },
  workload: {
    source: 'builtin:transfers',
    clients: 1,
    everyMs: 5,
    requestBytes: 1000,
    names: ['X'],
    count: 1,
    opening: [{ account: 1, asset: 'USD', amount: '1' }],
  },
};

const options = {
  checkpointInterval: 4,
  windowSlots: 8,
  quota: 2,
  requestTimeoutMs: 9,
  clientRetryMs: 9,
  authenticator: 'simulated',
  tentative: false,
};

const protocols = [
  { id: 'pbft', replicas: 4, faults: 1, bugs: known.protocols.pbft?.bugs.slice(0, 1), options },
  ...Object.entries(known.protocols).flatMap(([id, { options: declared = {} }]) => {
    const own = Object.entries(declared)
      .slice(0, 2)
      .map(([name, option]) => [name, option.default]);
    return own.length === 0 ? [] : { id, replicas: 4, options: { own: Object.fromEntries(own) } };
  }),
  ...(weighted ? [{ id: weighted, replicas: 4, weights: [1, 2, 3, 4] }] : []),
];

const link = { delayMs: { min: 1, max: 2 }, lossRate: 0.5, duplicateRate: 0.5 };

const networks = [
  { gst: { atMs: 100, deltaMs: 10 }, uplinkMbps: 25 },
  { ...link, bandwidthMbps: 1, stretch: 2, topology: { kind: 'star', hub: 1 } },
  {
    topology: { kind: 'random', degree: 2 },
    links: [{ from: 0, to: [1, 'c0'], ...link, bandwidthMbps: 1, cut: false }],
  },
  {
    topology: { kind: 'gossip', fanOut: 2 },
    regions: [
      { name: 'a', city: 'Tokyo', replicas: [0] },
      { city: 'London', replicas: [1] },
    ],
  },
  {
    regions: [
      { city: 'Tokyo', replicas: [0] },
      { name: 'b', city: 'London', replicas: [1] },
    ],
  },
  { regions: [{ name: 'a', replicas: [0], clients: [0], delayMs: 1, to: { b: 5 } }, { name: 'b' }] },
];

const message = 'r0>1#1';

const commands = [
  { do: 'crash', replica: 1, after: 1, joins: true },
  { do: 'partition', groups: [[0], [1]] },
  { do: 'heal' },
  { do: 'cut', from: 0, to: 'c0' },
  { do: 'link', from: 0, to: 1, ...link },
  { do: 'link', from: 0, to: 1, delayMs: 1 },
  { do: 'behave', replica: 0, as: 'silent-to', to: [1], also: true },
  { do: 'link', from: [0, 1], to: [2], delayMs: 1 },
  { do: 'drop', type: 'REPLY', view: 1, from: [0], to: 1 },
  { do: 'delay-all', to: 1, byMs: 1 },
  { do: 'lift', to: 1 },
  { do: 'drop', message },
  { do: 'delay', message, byMs: 1 },
  { do: 'alter', message, edits: { digest: 'x', more: { inner: [1] } } },
  { do: 'say', replica: 0, to: [1, 'c0'], content: { type: 'REQUEST', more: { inner: [1] } }, delayMs: 1 },
  { do: 'control', replica: 0 },
  {
    do: 'choose',
    replica: 0,
    type: 'REQUEST',
    view: 0,
    slot: 1,
    versions: [{ to: [1], side: 'b', copyOf: 'a', edits: { digest: 'x', more: { inner: [1] } } }],
    nothing: [2],
    putsOff: ['c0/1'],
    stands: true,
    preselected: true,
    values: ['0'.repeat(64)],
  },
  { do: 'expire', replica: 0, timer: 'round' },
  { do: 'retry', client: 0 },
  { do: 'read', account: 1, client: 0, to: 1 },
  { do: 'corrupt', replica: 0, delta: 1, disk: true, account: 1, asset: 'USD' },
  { do: 'submit', client: 0, row: { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: 1 } },
  {
    do: 'submit',
    client: 1,
    newClient: true,
    to: 0,
    row: { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: 1 },
  },
  ...(weighted ? [{ do: 'members', set: [{ replica: 0, weight: 2 }], client: 0 }] : []),
  { do: 'operator', name: 'acme', each: { do: 'crash' } },
  { do: 'operator', name: 'acme', each: { do: 'behave', as: 'silent' } },
];

const values = {
  account: 1,
  accounts: [1],
  asset: 'USD',
  amount: '1',
  amounts: '1 2',
  code: 'C66',
  bytes: 'ab',
  moment: '1d',
  name: 'n',
  nonce: 1,
};

function valueFor(field: OperationField): unknown {
  if (field.kind === 'choice') return Object.keys(field.choices)[0];
  return field.kind === 'count' ? field.min : values[field.kind];
}

const rows = known.application.operations.map(({ name, fields }) => ({
  kind: name,
  ...Object.fromEntries(fields.map((field) => [field.name, valueFor(field)])),
}));

/** Several amounts may be written as a list too. */
const withLists = known.application.operations.flatMap(({ fields }, at) =>
  fields.filter(({ kind }) => kind === 'amounts').map(({ name }) => ({ ...rows[at], [name]: ['1', 2] })),
);

const session = {
  seed: 1,
  edition: 1,
  commands: [{ atMs: 0, do: 'heal' }],
  notes: [{ cursor: 1, text: 'Look.', cue: true }],
};

const branches = [
  { id: 1, seen: 9, run: { scenario: 'first-light', seed: 2 } },
  { id: 2, from: 1, cursor: 3, title: 'Another' },
];

export const samples: readonly Sample[] = [
  { file: min, at: [] },
  ...Object.entries(parts).map(([key, part]) => ({ file: { ...min, [key]: part }, at: [key] })),
  ...protocols.map((protocol) => ({ file: { ...min, protocol }, at: ['protocol'] })),
  ...networks.map((network) => ({ file: { ...min, network }, at: ['network'] })),
  ...commands.map((command) => ({ file: { ...min, commands: [{ atMs: 0, ...command }] }, at: ['commands'] })),
  ...[...rows, ...withLists].map((row) => ({
    file: { ...min, workload: { commands: [row] } },
    at: ['workload', 'commands'],
  })),
  { file: { version: 1, session: { scenario: 'fault-free', ...session }, $schema: 'x' }, at: [] },
  { file: { version: 1, session: { scenario: 'fault-free', branches } }, at: ['session', 'branches'] },
  { file: { version: 1, session: { scenario: min } }, at: ['session'] },
];

/** Every value at or below `at`, with its path. */
export function listPlaces(
  value: unknown,
  at: JsonPath = [],
  path: JsonPath = [],
): readonly (readonly [JsonPath, unknown])[] {
  const isInside = path.length >= at.length;
  const members = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  const below = members
    .filter(([key]) => isInside || key === at[path.length])
    .flatMap(([key, member]) => listPlaces(member, at, [...path, key]));
  return isInside ? [[path, value], ...below] : below;
}

/** A copy with this value at this path. Undefined removes the member. `__proto__` is a key like any other. */
export function withValue(root: unknown, [key, ...rest]: JsonPath, value: unknown): unknown {
  if (key === undefined) return value;
  const members = new Map(Object.entries(root ?? {}));
  members.set(`${key}`, withValue(members.get(`${key}`), rest, value));
  const kept = [...members].filter(([, member]) => member !== undefined);
  return Array.isArray(root) ? kept.map(([, member]) => member) : Object.fromEntries(kept);
}

/** Names that every JavaScript object, or every function, already has. */
export const inherited = ['constructor', '__proto__', 'prototype', 'toString', 'valueOf'];

const anywhere = [
  ...[
    undefined,
    null,
    true,
    false,
    0,
    -1,
    1,
    3,
    0.5,
    0.0001,
    1e30,
    [],
    [0],
    ['x'],
    [[]],
    [null],
    {},
    { x: 1 },
  ],
  ...[
    '',
    ' ',
    'x',
    'x/y',
    'é',
    '😀',
    'a\nb',
    'x\n',
    '0',
    '1',
    ' 1 ',
    '1.0',
    '-1',
    '01',
    '1e0',
    'true',
    'c0',
    'constructor',
  ],
];

const texts = [40, 41, 64, 65, 200, 201, 600, 601, 2000, 2001].flatMap((length) => [
  'a'.repeat(length),
  '😀'.repeat(length),
  `file:${'😀'.repeat(length)}`,
]);

/**
 * All changes of one place: other values, and more keys.
 * @param numbers more values for a place that holds a number
 */
export function changesOf([path, value]: readonly [JsonPath, unknown], numbers: readonly number[] = []) {
  const others: unknown[] = [...anywhere];
  if (typeof value === 'number') others.push(...numbers, `${value}`);
  if (typeof value === 'string') others.push(...texts);
  if (Array.isArray(value))
    others.push(...[2, 13, 65, 129, 201].map((length) => Array(length).fill(value[0])));
  const changes = others.map((other): readonly [JsonPath, unknown] => [path, other]);
  if (typeof value !== 'object' || Array.isArray(value)) return changes;
  for (const key of [...inherited, 'x', 'é', '', 'replica', 'session'])
    for (const member of [1, Object.values(value ?? {})[0]]) changes.push([[...path, key], member]);
  return changes;
}
