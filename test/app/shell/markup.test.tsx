import { describe, expect, it } from 'vitest';
import { SettingsForm } from '../../../src/app/controls/settings/settings-form.tsx';
import { StoryCard } from '../../../src/app/feed/feed.tsx';
import { CertificateCard } from '../../../src/app/inspector/certificates/certificate-card.tsx';
import { MessageDetails } from '../../../src/app/inspector/evidence/evidence-tab.tsx';
import { LinkMatrix } from '../../../src/app/inspector/network/link-matrix.tsx';
import { ReplicaLog } from '../../../src/app/inspector/replica/replica-log.tsx';
import { ReplicaHead } from '../../../src/app/inspector/replica/replica-tab.tsx';
import { VerdictsTab } from '../../../src/app/inspector/verdicts/verdicts-tab.tsx';
import type { Verdict } from '../../../src/core/kernel/verdicts/property.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';
import type { CertificateInspection } from '../../../src/session/inspection/inspect-certificate.ts';
import type { MessageInspection } from '../../../src/session/inspection/inspect-message.ts';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { markup, runInfo, textOf } from '../../support/app/render.ts';

const digest = '9f2c41d07b3e8a65'.repeat(4);

function verdict(property: string, changes: Partial<Verdict>): Verdict {
  return { property, kind: 'always', verdict: 'holds', event: null, replicas: [], because: '', ...changes };
}

describe('verdicts', () => {
  it('put the broken one first, with form, word, reason and the way to its event', async () => {
    const broken = { verdict: 'violated', event: 22, because: 'R1 executed 9f2c, R2 executed 41d0' } as const;
    const waiting = { kind: 'eventually', verdict: 'pending', because: '1 request waits' } as const;
    const verdicts = [verdict('validity', {}), verdict('agreement', broken), verdict('progress', waiting)];
    const html = await markup(<VerdictsTab />, { verdicts });
    const text = textOf(html);
    expect(text).toContain('Safety violated');
    expect(text.indexOf('Agreement')).toBeLessThan(text.indexOf('Validity'));
    expect(text.split(broken.because)[1]).toMatch(/^ See the evidence Go to/);
    expect(html).toContain('verdict-word status-violated');
    expect(html).toContain('verdict-word status-waiting');
    expect(text).toContain('f = 1');
    expect(text).toContain('signatures are simulated');
  });
});

describe('the log', () => {
  const row = {
    slot: 3,
    view: 0,
    digest,
    cells: [
      { reached: true, text: '3/3', certificate: [{}] },
      { reached: false, text: '1/3', certificate: [] },
    ],
  };

  it('opens evidence where there is some, and says what a cell was', async () => {
    const table = { columns: ['prepared', 'committed'], rows: [row] };
    const changes = new Map<string, string | null>([['3/0', '2/3']]);
    const html = await markup(<ReplicaLog table={table} changes={changes} versus="was" onCell={() => {}} />);
    expect(html.match(/<button[^>]*insp-cell/g)).toHaveLength(1);
    expect(html).toContain('slot 3: 3/3');
    expect(textOf(html)).toContain('was 2/3');
  });

  it('names slots that only the other side has', async () => {
    const table = { columns: ['prepared', 'committed'], rows: [row] };
    const changes = new Map<string, string | null>([['4/value', 'aaaa in view 0']]);
    const html = await markup(<ReplicaLog table={table} changes={changes} versus="R3" onCell={() => {}} />);
    expect(textOf(html)).toContain('R3: slot 4');
  });
});

describe('evidence', () => {
  const certificate: CertificateInspection = {
    column: 'prepared',
    slot: 1,
    view: 0,
    across: '',
    segments: ['heard', 'own', 'none', 'double'],
    votes: [0, 1, 3].map((signer) => ({ signer, phase: 'PREPARE', view: 0, slot: 1, digest })),
    threshold: 3,
    reached: true,
  };

  it('says of every seat in words how it stands, and counts against the threshold', async () => {
    const card = (
      <CertificateCard certificate={certificate} holder="held by R1" kept={null} onKeep={() => {}} />
    );
    const text = textOf(await markup(card));
    expect(text).toMatch(/not in it.*signed two/);
    expect(text).toMatch(/3 of 3.*enough/);
    expect(text).toMatch(/R3 PREPARE.*9f2c/);
  });

  it('a step that one signature makes misses nobody', async () => {
    const proposed = { ...certificate, votes: certificate.votes.slice(0, 1) };
    const card = <CertificateCard certificate={proposed} holder="" kept={null} onKeep={() => {}} />;
    expect(textOf(await markup(card))).toContain('no quorum');
    const partly = { ...proposed, reached: false };
    const open = <CertificateCard certificate={partly} holder="" kept={null} onKeep={() => {}} />;
    expect(textOf(await markup(open))).toContain('2 missing');
  });

  it('lays a kept certificate over the open one', async () => {
    const other = { ...certificate, votes: certificate.votes.slice(1) };
    const kept = { certificate: other, holder: 'held by R3' };
    const card = (
      <CertificateCard certificate={certificate} holder="held by R1" kept={kept} onKeep={() => {}} />
    );
    expect(textOf(await markup(card))).toContain('2 + 3 − 4 = 1 < f + 1 = 2');
  });

  it('shows a message with every field, and its causes lead to their moments', async () => {
    const message: MessageInspection = {
      id: 'r0>2#12',
      from: 0,
      to: 2,
      type: 'PREPARE',
      sentAt: 40_000,
      dueAt: null,
      fate: { kind: 'cut' },
      bytes: 1_412,
      digest,
      fields: [{ name: 'view', value: '0' }],
      consequences: [],
      causes: scriptedFrame(2).line === null ? [] : [scriptedFrame(2).line].filter((line) => line !== null),
    };
    const text = textOf(await markup(<MessageDetails message={message} />));
    expect(text).toContain('Dropped: ');
    expect(text).toContain('1,412 bytes');
    expect(text).toContain('event 2');
    expect(text).not.toContain('Deliver now');
  });
});

describe('replica and network', () => {
  it('says what a replica waits for and what is the matter with it', async () => {
    const base = scriptedFrame(6);
    const replica = base.replicas[1];
    if (replica === undefined) throw new Error('the script has four replicas');
    const timers = [{ name: 'request', dueAt: base.at + 396_000, idle: false }];
    const waiting = { subject: { slot: 1 }, needs: 3, type: 'COMMIT', from: [0, 2] };
    const shown = { ...replica, waiting, behaviour: 'silent', timers };
    const text = textOf(await markup(<ReplicaHead frame={base} replica={shown} />));
    expect(text).toContain('Slot 1 needs 3 COMMITs');
    expect(text).toContain('It lies');
    expect(text).toContain('396 ms');
  });

  it('says the state and the settings of each link', async () => {
    const slow = { from: 1, to: 2, delay: { min: 40_000, max: 80_000 }, lossRate: 0.25, duplicateRate: null };
    const html = await markup(<LinkMatrix frame={{ ...scriptedFrame(16), cuts: [[0, 3]], links: [slow] }} />);
    expect(html.match(/aria-label="R\d to R\d/g)).toHaveLength(12);
    expect(html).toMatch(/aria-label="R0 to R3, cut/);
    expect(html).toMatch(/aria-label="R1 to R2[^"]*40–80[^"]*25/);
  });
});

describe('letters of contested values', () => {
  const row = { slot: 1, view: 0, digest: 'b'.repeat(64) };
  const cells = [
    { text: 'R0', reached: true, certificate: [] },
    { text: '1 of 3', reached: false, certificate: [] },
  ];
  const table = { columns: ['pre-prepared', 'prepared'], rows: [{ ...row, cells }] };
  const log = (contested: Frame['contested']) =>
    markup(<ReplicaLog table={table} changes={new Map()} versus="was" onCell={() => {}} />, {
      frame: { ...scriptedFrame(16), contested },
    });

  it('stand in the log, in the colour that the stage gives them', async () => {
    const html = await log([
      { slot: 1, digest: 'a'.repeat(64), letter: 'A', rank: 0 },
      { slot: 1, digest: 'b'.repeat(64), letter: 'B', rank: 1 },
    ]);
    expect(html).toMatch(/class="value-chip" data-colour="valueB"/);
    expect(textOf(html)).toMatch(/value B/);
    expect(html.slice(html.indexOf('insp-cell')).match(/value-chip/g)).toHaveLength(1);
  });

  it('are absent while a slot has had one value', async () => {
    expect(await log([])).not.toMatch(/value-chip/);
    expect(await log([{ slot: 2, digest: 'b'.repeat(64), letter: 'B', rank: 1 }])).not.toMatch(/value-chip/);
  });
});

describe('controls', () => {
  it('puts the engine’s refusal of a restart into the settings, as an alert', async () => {
    const notices = {
      parameters: { tone: 'problem', text: 'expected at least 4 replicas, found 3' },
    } as const;
    const html = await markup(<SettingsForm info={await runInfo()} onRestarted={() => {}} />, { notices });
    expect(html).toMatch(/role="alert">expected at least/);
  });

  it('has a field for f only where replicas vote', async () => {
    const voting = await runInfo();
    const mining = await runInfo({ cluster: { ...voting.cluster, byWork: true } });
    expect(await markup(<SettingsForm info={voting} onRestarted={() => {}} />)).toContain(
      'Faults to tolerate',
    );
    expect(await markup(<SettingsForm info={mining} onRestarted={() => {}} />)).not.toContain(
      'Faults to tolerate',
    );
  });

  it('tells the story in its own words', async () => {
    const info = await runInfo();
    const text = textOf(await markup(<StoryCard scenario={info.scenario} />));
    for (const sentence of info.scenario.story) expect(text).toContain(sentence);
  });
});
