/** The race is fair: each fault is seen to strike in the trace, and what differs stands beside the result. */
import { describe, expect, it } from 'vitest';
import { assemble } from '../../../assembly/assemble.ts';
import { logPacks } from '../../../assembly/logs.ts';
import { correctedSince } from '../../../assembly/migrations/editions.ts';
import { packs } from '../../../assembly/protocols.ts';
import type { Envelope, TraceEvent } from '../../../core/kernel/trace.ts';
import { drive } from '../../../core/run/drive.ts';
import type { Pack } from '../../../protocols/pack.ts';
import { readSession } from '../../../session/run/page-session.ts';
import { type ComparedRun, isRun, runsWithLowest } from '../model/result.ts';
import { createRow } from '../model/rows.ts';
import { type CompareScript, crowd, fitScript, usualScript } from '../model/script.ts';
import { compareProtocol, measureScript } from '../service.ts';
import { adviceWords, caveatWords, chooseWords } from '../text/choose.ts';
import { noteWords, troubleWords } from '../text/compare.ts';
import { conclusionWords } from '../text/conclusion.ts';
import { toTableRow as cellsOf } from '../text/table.ts';

const has = (...ids: readonly string[]): boolean =>
  ids.every((id) => packs.some(({ definition }) => definition.id === id));

async function resultOf(id: string, changes: Partial<CompareScript>, probes = true) {
  const result = await compareProtocol(
    id,
    { ...usualScript, ...changes },
    { maxEvents: 300_000, replays: false, probes },
  );
  if ('problem' in result) throw new Error(result.problem);
  return result;
}

async function runOf(id: string, changes: Partial<CompareScript>): Promise<ComparedRun> {
  const result = await resultOf(id, changes);
  if (!isRun(result)) throw new Error(`expected a run, found that ${id} lacks ${result.lacks}`);
  return result;
}

/** Plays a file as `run` does, without the lab's meters. */
async function play(value: unknown) {
  const session = readSession({ kind: 'json', value });
  if ('problem' in session) throw new Error(session.problem);
  const { scenario, rows, seed } = session;
  const events: TraceEvent[] = [];
  const source = { scenario, rows, seed, commands: scenario.commands, openEnded: false };
  const { engine, host } = await assemble(source, (event) => events.push(event), { hashes: false });
  await drive(engine, host, () => true);
  return { scenario, events, sent: events.flatMap(({ sent }) => sent) };
}

function listProposals(sent: readonly Envelope[], { definition }: Pack): readonly Envelope[] {
  const types = definition.messages.filter(({ hue }) => hue === 'proposal').map(({ type }) => type);
  return sent.filter(({ message }) => types.includes(message.type));
}

/** Whether the replica told two receivers different values for one place. */
function tellsTwo(sent: readonly Envelope[], replica: number, { definition }: Pack): boolean {
  const own = sent.filter(
    ({ from, message }) => from === replica && (Object(message).replica ?? from) === from,
  );
  const said = own.map(({ to, message }) => ({ to, ...definition.summary(message) }));
  return said.some((a) =>
    said.some(
      (b) =>
        a.type === b.type && a.view === b.view && a.slot === b.slot && a.to !== b.to && a.digest !== b.digest,
    ),
  );
}

describe.each(packs.map((pack) => [pack.definition.id, pack] as const))('%s', (id, pack) => {
  const scripts: readonly Partial<CompareScript>[] = [
    ...(['crash', 'silent', 'liar', 'cut'] as const).map(
      (fault) => ({ fault, network: 'even', payments: 1 }) as const,
    ),
    ...(['crash', 'liar'] as const).map((fault) => ({ fault, network: 'uneven', payments: 2 }) as const),
  ];

  it.each(scripts)(
    'the fault $fault strikes on $network links, or the row says that it cannot',
    async (changes) => {
      const result = await resultOf(id, { ...changes, replicas: 4 }, false);
      if (!isRun(result)) {
        expect(troubleWords(result)).toContain(pack.definition.title);
        return;
      }
      const { victim, script } = result;
      const { sent } = await play(result.session);
      const calm = await play(fitScript(script, pack).scenario(null));
      const carriers = (all: readonly Envelope[]) =>
        listProposals(all, pack).flatMap(({ from, message }) =>
          JSON.stringify(message).includes('"client"') ? from : [],
        );
      expect(carriers(calm.sent)[0]).toBe(victim);
      if (script.fault === 'cut')
        expect(sent.some(({ from, lost }) => from === victim && lost !== null)).toBe(true);
      else if (script.fault !== 'liar') expect(carriers(sent)).not.toContain(victim);
      else {
        const hasLied = tellsTwo(listProposals(sent, pack), victim, pack);
        // With one payment, a slot that holds only one has no second value.
        expect(hasLied).toBe(!(pack.isUnbatched && changes.payments === 1));
        expect(cellsOf(result).outcome).toBe(hasLied ? 'answered' : 'lacks-lie');
        expect(runsWithLowest([result], 'latency')).toHaveLength(hasLied ? 1 : 0);
      }
    },
  );

  it('the faults behind its cell "Live with" strike', async () => {
    const row = createRow(pack, 7);
    const script = row.trials.bound;
    // A scenario of the catalogue is held to its own expectations.
    if (typeof script !== 'object') return expect(pack.scenarios.map(({ id }) => id)).toContain(script);
    const run = await measureScript(id, script);
    if ('problem' in run) throw new Error(run.problem);
    const { scenario, sent } = await play(run.session);
    const faults = scenario.commands.flatMap((command) => ('replica' in command ? command : []));
    expect(faults).toHaveLength(row.faults);
    const [{ replica, atMs } = { replica: -1, atMs: 0 }] = faults;
    if (script.fault !== 'liar')
      expect(sent.filter(({ from, sentAt }) => from === replica && sentAt > 1000 * atMs)).toEqual([]);
    else if (row.isLog) expect(tellsTwo(listProposals(sent, pack), replica, pack)).toBe(true);
    else {
      expect(tellsTwo(sent, replica, pack)).toBe(true);
      expect(caveatWords(row, 'bound', run)).toContain('sender');
    }
  });

  it.runIf(logPacks.includes(pack))('puts a crowd into few slots, or says that it does not', async () => {
    const run = await runOf(id, { replicas: 4, clients: 16 });
    expect(run.proposals >= 16).toBe(run.differences.some(({ kind }) => kind === 'batch'));
    // Only slots that wait for each other make the crowd slower than one payment.
    for (const difference of run.differences.filter(({ kind }) => kind === 'batch'))
      expect(run.measures.latency.value > difference.otherwise).toBe(difference.isSequential);
  });
});

it.runIf(has('tendermint')).each(['pbft', 'tendermint'])(
  'without parameters, the liar of %s splits the others in halves, and an old session is told so',
  async (id) => {
    const pack = packs.find(({ definition }) => definition.id === id) as Pack;
    const { scenario, sent } = await play(fitScript({ ...usualScript, fault: 'liar' }, pack).scenario(0));
    const first = listProposals(sent, pack)
      .filter(({ from }) => from === 0)
      .slice(0, 6);
    const isFirst = ({ message }: Envelope): boolean => message === first[0]?.message;
    const sides = [first.filter(isFirst), first.filter((copy) => !isFirst(copy))];
    expect(sides.map((side) => side.map(({ to }) => to).join())).toEqual(['1,2,3', '4,5,6']);
    expect(correctedSince(3, scenario).filter((what) => what.includes(pack.definition.title))).toHaveLength(
      1,
    );
  },
);

it.runIf(has('hotstuff', 'jolteon'))(
  'chains get the same rotation, and the row has the other one',
  async () => {
    const runs = [await runOf('hotstuff', { fault: 'crash' }), await runOf('jolteon', { fault: 'crash' })];
    expect(runs.map(cellsOf)).toMatchObject([
      { median_latency_ms: 450, latency_ms: 1550 },
      { median_latency_ms: 350, latency_ms: 1450 },
    ]);
    expect(runs[0]?.differences).toEqual([{ kind: 'rotation', otherwise: 1_700_000 }]);
  },
);

it.runIf(has('streamlet'))(
  'a crash delays the only payment, and the conclusion names a short timer',
  async () => {
    const changes = { fault: 'crash', payments: 1 } as const;
    const runs = [await runOf('streamlet', changes), await runOf('pbft', changes)];
    expect(runs.map(cellsOf)).toMatchObject([
      { victim: 1, latency_ms: 550, latency_without_fault_ms: 450 },
      { victim: 0, latency_ms: 1300, latency_without_fault_ms: 250 },
    ]);
    expect(conclusionWords(runs)).toEqual([
      expect.stringMatching(/Streamlet.*550 ms/),
      expect.stringMatching(/epoch.*100 ms.*500 ms.*2\.15 s/),
      expect.stringMatching(/PBFT.*1\.3 s/),
      runs.find(({ protocol }) => protocol.id === 'pbft').paper.leaderChange,
    ]);
  },
);

it.runIf(has('raft', 'paxos', 'tendermint'))('a crowd gets the same window everywhere', async () => {
  const runs: ComparedRun[] = [];
  for (const id of ['raft', 'paxos', 'pbft', 'tendermint']) runs.push(await runOf(id, { clients: crowd }));
  expect(runs.map((run) => cellsOf(run).latency_ms)).toEqual([200, 200, 250, 5050]);
  expect(noteWords(runs[3] as ComparedRun)).toEqual([expect.stringMatching(/batch.*250 ms/)]);
});

it.runIf(has('raft', 'paxos'))(
  'where Raft needs fewer messages than Paxos, it says what is not counted',
  async () => {
    const runs = [await runOf('raft', { replicas: 10 }), await runOf('paxos', { replicas: 10 })];
    const calm = Object.fromEntries(runs.map((run) => [run.protocol.id, run]));
    const advice = adviceWords(
      packs.map((pack) => createRow(pack, 10)),
      calm,
      { faults: 'crash', cut: 'wait' },
    );
    for (const words of [advice, conclusionWords(runs)])
      expect(words.join(' ')).toMatch(/18.*heartbeats.*DECIDE/);
  },
);

it.runIf(has('jolteon'))('fewer messages stand beside their bytes', async () => {
  const runs = [await runOf('pbft', { replicas: 10 }), await runOf('jolteon', { replicas: 10 })];
  expect(conclusionWords(runs).at(-1)).toMatch(/54.*180.*39 kB.*40 kB/);
});

it('the table explains each assumption that it names, and asks coins only of consensus', () => {
  const [models = ''] = chooseWords.reasons.map((reason) => reason.toLowerCase());
  for (const pack of packs)
    expect(models).toContain(`${createRow(pack, 4).liveness.timing.replace('-', ' ')}:`);
  expect(models).toMatch(/asynchrony:.*broadcast.*consensus.*coins/);
});

it.runIf(has('tendermint'))(
  'after a crash, it explains the votes for nil and the empty reports',
  async () => {
    const runs = [await runOf('pbft', { fault: 'crash' }), await runOf('tendermint', { fault: 'crash' })];
    const [pbft, tendermint] = [await play(runs[0].session), await play(runs[1].session)];
    const reports = pbft.sent.flatMap(({ message }) =>
      message.type === 'VIEW-CHANGE' ? message.prepared.length : [],
    );
    const forNil = tendermint.sent.filter(({ message }) => message.digest === '0'.repeat(64));
    expect(new Set(reports)).toEqual(new Set([0]));
    expect(new Set(forNil.map(({ message }) => message.type))).toEqual(new Set(['PREVOTE', 'PRECOMMIT']));
    expect(conclusionWords(runs).slice(-2)).toEqual(runs.map(({ paper }) => paper.leaderChange));
  },
);
