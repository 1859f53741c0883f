/** Tables of delays as people publish them. The numbers are our own. */
import { describe, expect, it } from 'vitest';
import { cities } from '../../../core/scenario/places/cities.ts';
import { type DelayChoices, readDelayFile } from '../model/delay-table.ts';

function read(text: string, choices?: DelayChoices) {
  const { reading } = readDelayFile(text, choices);
  if (!reading?.ok) throw new Error(reading?.problem ?? 'the reader asks');
  const { table, notices } = reading.value;
  return {
    cities: table.cities,
    notices: Object.fromEntries(notices.map(({ kind, about }) => [kind, about])),
    ms: (a: string, b: string) => table.delaysMs[table.cities.indexOf(a)]?.[table.cities.indexOf(b)],
  };
}

const json = JSON.stringify;

describe('a round trip of 225 ms from Frankfurt to Tokyo', () => {
  it.each([
    'from,to,pings,avg_ms\nFrankfurt,Tokyo,500,225',
    'source_region,destination_region,avg\neu-central-1,ap-northeast-1,225',
    'src_id,src_name,dst_id,dst_name,timestamp,latency,mdev\n1,Frankfurt,2,Tokyo,2020-07-19 00:00,225,3',
    'Pings from Frankfurt;2026\r\n\r\nRTT;Source;Destination\r\n225,0 ms;europe-west3;Japan East\r\n',
    'a,b,ms\nFrankfurt,Paris,N/A\nFrankfurt,Tokyo,225',
    'Frankfurt Tokyo 225',
    'from,to,rtt_us\nFrankfurt,Tokyo,225000',
    'from,to,Latency (s)\nFrankfurt,Tokyo,0.225',
    'from,to,value,unit\nFrankfurt,Tokyo,0.225,seconds',
    'from,to,one_way_ms\nFrankfurt,Tokyo,112.5',
    'from,to,delay\nFrankfurt,Tokyo,225000 µs',
    'from,to,ms\nFrankfurt,Tokyo,225.000',
    ',EU (Frankfurt) eu-central-1,Asia Pacific (Tokyo) ap-northeast-1\neu-central-1,2,225\nTokyo,228,2',
    'Frankfurt,city\n0,Frankfurt\n2.25E+02,Tokyo',
    'Frankfurt\tTokyo\tLondon\nTokyo\t225\nLondon\t14\t230',
    'Frankfurt,Tokyo,London\nTokyo,225,\nLondon,14,230',
    'Frankfurt,Tokyo\nFrankfurt,0,225\nTokyo,230,0',
    'Frankfurt,Tokyo\n0,225\n230,0',
    ',Frankfurt,Tokyo\nFrankfurt,0\nTokyo,225,0',
    'One-way delays in µs, East US\n,Frankfurt,Tokyo\nFrankfurt,-,112500',
    '# One-way delays\n\nAll in seconds.\n\n||Tokyo|\n|-|-|\n|Frankfurt|0.1125|',
    'from,to,ms\nFrankfurt,Tokyo,225\nFrankfurt,Paris,8.321\nParis,Tokyo,230',
    'from,to,rtt/s\nFrankfurt,Tokyo,0.225',
    'from,to,half_rtt\nFrankfurt,Tokyo,112.5',
    'from,to,value\nFrankfurt,Tokyo,225',
    'Measured by us\nfrom,to,delay\nFrankfurt,Tokyo,225',
    'Averaged over sixty seconds\n,Frankfurt,Tokyo\nFrankfurt,,225',
    'The first half of May\n,Frankfurt,Tokyo\nFrankfurt,,225',
    'Round trips (not one-way)\n,Frankfurt,Tokyo\nFrankfurt,,225',
    'Region(s),Frankfurt,Tokyo\nFrankfurt,,225',
    '[ms],Frankfurt,Tokyo\nFrankfurt,,225',
    '| ms | Frankfurt | Tokyo |\n| --- | :---: | :---: |\n| **Frankfurt** | | 225 |\n| **Tokyo** | 228 | |',
    json({ Frankfurt: { Tokyo: 225 } }),
    json({ source: 'us', unit: 's', data: { Frankfurt: { name: 'Main', to: { Tokyo: 0.225 } } } }),
    json({ aws: { 'eu-central-1': { gcp: { 'asia-northeast1': { avg: '225', count: 9 } } } } }),
    json({ Frankfurt: { Tokyo: [220, 225, 900] } }),
    json({ 'Frankfurt->Tokyo': 225 }),
    json({ Frankfurt: { Tokyo: 225 }, meta: { tool: { version: 3 } } }),
    json([{ to: 'Tokyo', from: 'Frankfurt', rttMs: 225 }]),
    json([{ region: 'eu-central-1', averages: [{ regionTo: 'ap-northeast-1', average: 225 }] }]),
    json({ 1: { 2: { source_name: 'Frankfurt', destination_name: 'Tokyo', avg: '225.000' } } }),
    json({
      regions: ['Tokyo', 'Frankfurt'],
      rtt: [
        [0, 230],
        [225, null],
      ],
    }),
    json([['Frankfurt', 'Tokyo', 225]]),
    json({ columns: ['Tokyo', 'Frankfurt'], index: ['Frankfurt'], data: [[225, 0]] }),
    json({ Asia: { Tokyo: { Frankfurt: 230 } }, Europe: { Frankfurt: { Tokyo: 225 } } }),
    'from,to,ms\nTokyo,Frankfurt,N/A\nTokyo,Tokyo,1\nTokyo,Frankfurt,\nFrankfurt,Tokyo,225',
    'from,to,ms\nTokyo,Frankfurt,230\nto,from,ms\nTokyo,Frankfurt,225',
    ',Frankfurt,Mu,Paris\nTokyo,230,1,9\n\n,Paris,Tokyo\nFrankfurt,9,225',
  ])('is read from %j', (text) => {
    expect(read(text).ms('Frankfurt', 'Tokyo')).toBe(112.5);
  });
});

it.each([
  ['from,to,min,avg\nParis,Tokyo,1,200', ['min', 'avg']],
  ['from,to,a,ms\nParis,Tokyo,1,200', ['a', 'ms']],
  ['from,to,ms,ms\nParis,Tokyo,1,200', ['ms', 'ms, column 4']],
  [json({ km: { Paris: { Tokyo: 200 } } }), ['']],
  ['from,to,pings\nParis,Tokyo,200', ['pings']],
  ['from,to,attempts\nParis,Tokyo,200', ['attempts']],
  ['Gbps,Paris,Tokyo\nParis,,200', ['Gbps']],
  ['from,to,stat,ms\nParis,Tokyo,p1,1\nParis,Tokyo,p50,200', ['ms p1', 'ms p50']],
  [json({ Paris: { Tokyo: { p10: 1, p50: 200 } } }), ['p10', 'p50']],
  [
    json({ may: { Paris: { Tokyo: 1 } }, june: { Paris: { Tokyo: 200 } } }),
    ['may', 'june', 'all parts together'],
  ],
  [
    '||Tokyo|\n|-|-|\n|Paris|1|\n\n||Tokyo|\n|-|-|\n|Paris|200|',
    ['the table at line 1', 'the table at line 5', 'all parts together'],
  ],
])('asks which numbers are meant in %j', (text, series) => {
  expect(readDelayFile(text)).toEqual({ series, chosen: undefined, reading: null });
  expect(read(text, { series: series[1] ?? series[0] }).ms('Paris', 'Tokyo')).toBe(100);
});

it('joins the tables of a document, and names the one that holds no delays', () => {
  const table = (to: string, rows: string) => `\n## ${to}\n\n| Source | ${to} |\n|---|---|\n${rows}\n`;
  const { ms, notices } = read(
    table('East US', '| East US 2 | 10 |\n| UK South | 80 |') +
      table('East US 2', '| East US | 8 |\n| UK South | 84 |') +
      table('Price', '| UK South | 3 |'),
  );
  expect([ms('London', 'Washington'), ms('London', 'Richmond'), ms('Washington', 'Richmond')]).toEqual([
    40, 42, 4,
  ]);
  expect(notices['unread']).toEqual(['the table at line 18']);
});

it.each([
  ['Paris,Mu,9\nTokyo,Atlantis,9', { unknown: ['Mu', 'Atlantis'] }],
  ['Paris,Lagos,9\nTokyo,Lagos,N/A', { incomplete: ['Lagos (to Tokyo)'] }],
  ['eu-west-3,Tokyo,9', { shared: ['Paris (Paris, eu-west-3)'] }],
  ['Paris,Tokyo,190\nParis,Tokyo,900', { repeated: ['Paris → Tokyo'] }],
  ['Paris,Tokyo,0', { zero: ['line 4, column 3'] }],
  [`${'Paris,Tokyo,200\n'.repeat(20)}Paris,Tokyo,5000`, { slow: ['line 24, column 3'] }],
  ['Measured in May\n,Tokyo,9', { unread: ['line 4', 'line 5, column 3'] }],
  ['Paris,Paris,0\nParis,Tokyo,200', {}],
])('gives a notice for the further rows %j', (rows, expected) => {
  const { ms, notices, cities } = read(`from,to,ms\nParis,Tokyo,200\nTokyo,Paris,210\n${rows}`);
  expect(notices).toEqual(expected);
  expect([cities, ms('Paris', 'Tokyo'), ms('Tokyo', 'Paris')]).toEqual([['Paris', 'Tokyo'], 100, 105]);
});

it('says that a triangle is mirrored, and that two triangles differ', () => {
  expect(read(',Paris,Tokyo\nParis,,200').notices).toEqual({ mirrored: ['Paris – Tokyo'] });
  expect(read(',Paris,Tokyo\nParis,,200\nTokyo,9,').notices).toEqual({ uneven: ['Paris – Tokyo'] });
});

it('says that a delay beats light, as seconds do that are taken for milliseconds', () => {
  const text = 'from,to,latency\nParis,Tokyo,0.225';
  expect([read(text).notices['fast'], read(text, { unit: 's' }).notices['fast']]).toEqual([
    ['Paris – Tokyo'],
    undefined,
  ]);
});

it('lets the user overrule the header, with a notice', () => {
  const { ms, notices } = read('from,to,rtt_ms\nParis,Tokyo,0.2\nTokyo,Paris,0.2', { ways: 1, unit: 's' });
  expect([ms('Paris', 'Tokyo'), Object.keys(notices)]).toEqual([200, ['otherUnit', 'otherWays']]);
});

it.each([
  ['from,to,ms\nParis,Tokio,9', /Tokyo.*"Tokio".*line 2/],
  ['from,to,ms\nParis,Tokyo,-9', /"-9".*line 2, column 3/],
  ['from,to,ms\nParis,Tokyo,9 km', /"9 km".*line 2, column 3/],
  ['from,to,ms\nParis,Tokyo,9,5', /line 2, column 4/],
  ['from,to,pings,ms\nParis,Tokyo,9,5\nParis,Lagos,7,fast', /"fast".*line 3, column 4/],
  ['from,to,ms\nParis,Tokyo,"1,000"', /"1,000".*line 2, column 3/],
  ['from,to,ms\nParis,Tokyo,225000', /2000 ms.*line 2, column 3/],
  ['from,to,min,avg,max\nParis,Tokyo,200,900', /5 cells.*line 2/],
  ['from,to,ms\nParis,Tokyo,200\nParis,Lagos,90\nLagos,Tokyo,"12,500"', /"12,500".*line 4/],
  ['from,to,ms\n', /line 1/],
  ['', /line 1/],
  [',Paris,Tokyo,Lagos\nParis,0,226,90\nTokyo,0,230\nLagos,0', /4 cells.*line 3/],
  ['Mu,Tokyo,London\nTokyo,226\nLondon,14,230', /226 ms within Tokyo/],
  ['from Paris,Tokyo,London\nTokyo,,230\nLondon,230,', /4 cells.*line 2/],
  [json({ Paris: { Tokyo: 'fast' } }), /"fast".*\/Paris\/Tokyo/],
  [json({ version: 1 }), /found none/],
])('refuses %j', (text, pattern) => {
  expect(() => read(text)).toThrow(pattern);
});

it('reads 250 places', () => {
  const names = cities.slice(0, 250).map(({ name }) => name);
  const rows = names.map((name, a) => [name, ...names.map((_, b) => (a === b ? '' : 300 + a + b))]);
  const { ms, notices, cities: found } = read([['', ...names], ...rows].join('\n'));
  expect([found.length, ms(names[249] ?? '', names[1] ?? ''), notices]).toEqual([250, 275, {}]);
});

it('a list in a cell of a JSON matrix is no number with a comma', () => {
  const matrix = (cell: unknown): string =>
    JSON.stringify([
      ['', 'Paris', 'Tokyo'],
      ['Paris', 0, cell],
      ['Tokyo', cell, 0],
    ]);
  expect(readDelayFile(matrix('225,5')).reading?.ok).toBe(true);
  expect(readDelayFile(matrix([225, 5])).reading?.ok).toBe(false);
});
