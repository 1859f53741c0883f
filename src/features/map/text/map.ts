/** The texts of the map. */

import type { Endpoint, TimeUs } from '../../../core/kernel/ids.ts';
import { groupDigits } from '../../../core/text/names.ts';
import { cityOf } from '../model/placement.ts';
import { type MapRun, stepsDone } from '../model/run.ts';

/** "1,204" */
function formatRounded(value: number): string {
  return groupDigits(Math.round(value));
}

/** Whole milliseconds, or two decimals below 10. */
function time(us: TimeUs | null): string {
  if (us === null) return 'no answer';
  return `${us < 10_000 ? Math.round(us / 10) / 100 : formatRounded(us / 1000)} ms`;
}

function who(endpoint: Endpoint): string {
  return typeof endpoint === 'number' ? `R${endpoint}` : 'Client';
}

export const mapWords = {
  time,
  who,
  count: groupDigits,
  km: (km: number) => `${formatRounded(km)} km`,
  bytes: (bytes: number) => `${formatRounded(bytes / 1000)} kB`,
  running: 'Simulating the payment …',
  placement: 'Placement',
  presets: {
    building: 'One building',
    continent: 'One continent',
    world: 'Three continents',
    farClient: 'Client far away',
    own: 'Your own',
  },
  map: 'Map',
  drag: 'Drag a replica to move it.',
  token: (endpoint: Endpoint, city: string) => `${who(endpoint)} in ${city}. Arrow keys move it.`,
  polar: 'Seen from above the North Pole',
  zoomIn: 'Zoom to the replicas',
  zoomOut: 'Show the whole world',
  cutOff: 'Cut off',
  cuts: (cuts: readonly (readonly string[])[]) =>
    cuts.map((cut) => cut.join(' from ')).join(', ') || 'Nothing',
  standings: 'How far each replica has come',
  leader: 'leader',
  waited: 'Time elapsed:',
  takes: (latency: TimeUs | null) =>
    latency === null ? 'The payment gets no answer.' : `One payment takes ${time(latency)}.`,
  latencies: 'How fast could it be?',
  measured: 'Measured in this run',
  straight: 'With straight cables',
  least: 'Physical minimum',
  leastIs: (city: string, km: number) =>
    km === 0
      ? 'A quorum is in the client’s city, so light needs almost no time.'
      : `Without cuts, the nearest quorum extends to ${city}, ${formatRounded(km)} km from the client. ` +
        'The minimum is the time that light in a cable needs to get there and back.',
  quorum: (quorum: number, replicas: number, protocol = 'It') =>
    `${protocol} needs a quorum of ${quorum} of the ${replicas} replicas.`,
  awaited: (replica: number, city: string) => `They wait longest for R${replica} in ${city}.`,
  tooFew: (connected: number) =>
    `Only ${connected} can reach each other and the client, so the payment waits.`,
  tooFast: 'Your table is faster than light in a cable. Check its unit, and whether it holds round trips.',
  tooSlow: 'They had not agreed when the run ended.',
  steps: 'Each message had to wait for the one before',
  timer: 'Waiting for a timer to start the deciding round',
  via: (relays: readonly number[]) => `via ${relays.map(who).join(', ')}`,
  why: 'Why distance costs time',
  reasons: [
    'No message is faster than light. In optical fibre, light needs about 5 ms for 1,000 km. The internet ' +
      'takes about twice as long, because cables and routes make detours.',
    'A payment counts only when a quorum agrees. If no continent holds a quorum, votes must cross ' +
      'between continents. Later votes are not needed.',
    'Agreement takes several rounds of messages, one after the other. So the same payment travels the ' +
      'distance several times.',
    'Distance also protects, because a single fire can stop all the replicas in one building. Cut off a ' +
      'region above, and see whether the others go on.',
  ],
  compare: 'The same payment in other network topologies',
  topologies: { mesh: 'Full mesh', star: 'Star', ring: 'Ring', random: 'Random graph', gossip: 'Gossip' },
  columns: { latency: 'Latency', messages: 'Messages', bytes: 'Bytes' },
  counted: 'A message counts once on every link that it takes. The client has a link to every replica.',
  protocol: 'Protocol',
  fanOut: 'Gossip fan-out',
  bandwidth: 'Bandwidth per link',
  mbps: (mbps: number) =>
    mbps === 0 ? 'unlimited' : `${formatRounded(mbps * 1000)} kbit/s`.replace(',000 k', ' M'),
  cities: 'Choose cities and cut cables',
  add: 'Add a replica',
  remove: 'Remove the last replica',
  delays: 'Where the delays come from',
  stretch: 'Detour factor, applied to 4.9 µs per km',
  inside: (ms: number) => `Inside one city a message takes ${ms} ms.`,
  holds: 'Your own table contains',
  ways: (ways: number) => (ways === 2 ? 'round trips (ping)' : 'one-way delays'),
  unit: 'Unit',
  load: 'Load a table…',
  format:
    'Load a CSV, Markdown or JSON file. It needs either the columns from, to and ms, or places as its ' +
    'row and column headings. A place is a city, or a region of AWS, Azure or Google Cloud.',
  noticesOf: (file: string) => `Notices about ${file}`,
  whichSeries: (file: string) => `${file} does not show which of its numbers are the delays. Choose them.`,
  series: 'The delays are',
  seriesName: (name: string) => name || 'the numbers without a name',
  choose: 'choose…',
  notices: {
    otherUnit: 'Your unit is used, but the file names another',
    otherWays: 'Your choice of one way or round trip is used, but the file says',
    unknown: 'The map does not know these places, and leaves them out',
    incomplete: 'These cities lack a delay to another one, and are left out',
    mirrored: 'These pairs have a delay in one direction only, so it is used for both',
    uneven: 'These pairs take much longer in one direction than in the other',
    shared: 'Several places share a city, so the first one with a delay is used',
    repeated: 'These pairs have several delays, so the median is used',
    zero: 'These delays are zero, and count as missing',
    slow: 'These delays exceed one second for one way, and count as missing',
    fast: 'Check the unit and the choice of round trips, because these delays beat light in fibre',
    unread: 'These parts hold no delay between two places, and are left out',
  },
  more: (count: number) => `and ${formatRounded(count)} more`,
  partlyLinked:
    'The address stores only the cities in use, so load the file again after you reload the page.',
  loaded: (cities: number) => `The delays come from your table, which covers ${cities} cities.`,
  unload: 'Use distances again',
  refused: (what: string, problem: string) => `${what} was not used: ${problem}.`,
  address: 'This address',
  simplifiedTitle: 'What is simplified',
  simplified:
    'Computation takes no time, delays do not vary, and timeouts are chosen to suit the delays. One ' +
    'cable represents all links between two continents. After a cut, replicas can relay messages, but ' +
    'the internet does not reroute them. Gossip reaches the replicas that it missed without having to ' +
    'find out which they are. The outline of the map comes from Natural Earth.',
} as const;

/** The sentence above the map. It follows the messages that the answer has to wait for. */
export function momentWords(run: MapRun, at: TimeUs): string {
  const { placement, steps, latency, start, timerWait } = run;
  const where = (who: Endpoint) =>
    `${typeof who === 'number' ? `R${who}` : 'the client'} in ${cityOf(placement, who).name}`;
  if (latency === null) return `The payment of ${where('c0')} gets no answer.`;
  if (at < start + timerWait) return 'The payment waits until a timer starts the deciding round.';
  const done = stepsDone(run, at);
  const step = steps[done];
  if (step === undefined)
    return `The client has its answer. It had to wait for these ${done} messages, one after the other.`;
  return (
    `Message ${done + 1} of ${steps.length}: the ${step.type} from ${where(step.from)} takes ` +
    `${mapWords.time(step.time)} to reach ${where(step.to)}.`
  );
}
