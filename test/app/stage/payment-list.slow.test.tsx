/**
 * What the list of payments shows in the situations that it exists for, and what it keeps when it is full.
 */
import { describe, expect, it } from 'vitest';
import { PaymentList } from '../../../src/app/stage/payments/payment-list.tsx';
import { LAPTOP, layOutWithList, PHONE } from '../../support/app/payments.ts';
import { markup } from '../../support/app/render.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { good } from '../../support/pages.ts';

const opening = [1, 2, 3].map((account) => ({ account, asset: 'USD', amount: '100.00' }));

function openPayment(commands: object[]): Promise<Sandbox> {
  const payment = { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '25.00' };
  const network = { delayMs: { min: 20, max: 20 } };
  const workload = { commands: [payment], opening };
  return sandbox({
    version: 1,
    id: 'test',
    protocol: { id: 'pbft', replicas: 4 },
    network,
    workload,
    commands,
  });
}

describe.each([
  ['a laptop', LAPTOP],
  ['a phone', PHONE],
])('on %s', (_, size) => {
  const layOut = (page: Sandbox) => layOutWithList(page.now().frame, ...size);

  /** The lines of the last row, at each of so many stops. */
  async function readStops(page: Sandbox, stops: number): Promise<string[]> {
    const seen = [];
    for (let stop = 0; stop < stops && (await page.play(1)) > 0; stop++) {
      const { lines } = layOut(page).list.rows.at(-1);
      seen.push(lines.map(({ text }) => text).join(' '));
    }
    return seen;
  }

  it('a payment that the leader ignores stays in sight, while the others hold it', async () => {
    const page = await openPayment([{ atMs: 0, do: 'behave', replica: 0, as: 'drop-client', client: 'c0' }]);
    const seen = await readStops(page, 5);
    expect(seen).toContainEqual(expect.stringMatching(/^ignored by R0 waiting/));
    expect(seen).toContainEqual(expect.stringMatching(/^held by .* ignored by R0/));
  });

  it('a slow leader holds a payment back, and its answer is late', async () => {
    const page = await openPayment([{ atMs: 0, do: 'behave', replica: 0, as: 'slow-primary' }]);
    const seen = await readStops(page, 12);
    expect(seen).toContainEqual(expect.stringMatching(/^held back by R0/));
    expect(seen.at(-1)).toMatch(/took 400 ms/);
  });

  it('a payment whose replies are lost is sent again, and executed once', async () => {
    const page = await openPayment([
      { atMs: 0, do: 'drop-all', type: 'REPLY' },
      { atMs: 200, do: 'lift' },
    ]);
    expect((await readStops(page, 12)).at(-1)).toMatch(/^paid in slot 1 sent again, executed once/);
    expect(layOut(page).list.rows[0].seats.map(({ look }) => look)).toEqual(['counts', 'counts']);
  });

  it('a client that is cut off says whom it reaches', async () => {
    const page = await openPayment([1, 2, 3].map((to) => ({ atMs: 0, do: 'cut', from: 'c0', to })));
    expect((await readStops(page, 2)).at(-1)).toContain('reaches only R0');
  });

  it('a read that goes to a deposed leader waits there', async () => {
    const page = await sandbox('raft-log');
    await page.play();
    await page.act([{ do: 'partition', groups: [[2], [0, 1]] }]);
    await page.act([{ do: 'read', account: 1, to: 2 }]);
    expect((await readStops(page, 6)).at(-1)).toMatch(/only to R2 waiting/);
  });

  it('an operation that is no payment says what it asks for, and not who signs it', async () => {
    const page = await sandbox('primary-crash');
    await page.play(1);
    const [{ title }] = layOut(page).list.rows;
    expect(title.map(({ text }) => text).join(' ')).toMatch(/^c0: deposit of 1,000 USD to account \d$/);
  });

  it('a payment that follows another in its block has no tag', async () => {
    const page = await sandbox('pbft-log');
    await page.play();
    const { frame } = page.now();
    const rows = frame.requests.rows.map(({ letter: _, ...row }) => row);
    const { list } = layOutWithList({ ...frame, requests: { ...frame.requests, rows } }, ...size);
    expect(new Set(list.rows.map(({ tag }) => tag))).toEqual(new Set([0]));
  });

  it('a full list stays in its box, counts the rest, and moves no replica', async () => {
    const page = await sandbox('pbft-log');
    const { replicas } = layOut(page);
    await page.play();
    for (let payments = 0; payments < 7; payments++) await page.act([{ do: 'pay' }]);
    do {
      const { frame } = page.now();
      const { list, paymentList, clients, ...layout } = layOut(page);
      const sent = frame.clients.reduce((sum, { submitted }) => sum + submitted, 0);
      const shown = list.rows.map(({ request }) => request);
      expect(layout.replicas).toEqual(replicas);
      expect(layout.clientLabel.bottom).toBeLessThanOrEqual(paymentList.bottom);
      expect(shown.length + list.more.waiting + list.more.answered).toBe(sent);
      expect(new Set(shown)).toEqual(new Set(frame.requests.rows.slice(0, Math.max(2, shown.length))));
      expect(shown.map(({ sentAt }) => sentAt)).toEqual(
        shown.map(({ sentAt }) => sentAt).sort((a, b) => a - b),
      );
      for (const { request, box } of list.rows.filter(({ request }) => request.answer === undefined)) {
        const end = clients[frame.clients.findIndex(({ id }) => id === request.client)];
        expect(end).toEqual({ x: box.right, y: (box.top + box.bottom) / 2 });
      }
    } while ((await page.play(1)) > 0);
  });
});

it('tells a screen reader the whole row, and in a local view only what the replica knows', async () => {
  const page = await openPayment([{ atMs: 0, do: 'behave', replica: 0, as: 'drop-client', client: 'c0' }]);
  while (page.now().frame.requests.rows[0]?.state.kind !== 'held') await page.play(1);
  const readLabels = async (frame): Promise<string[]> => {
    const { paymentList } = layOutWithList(frame, ...PHONE);
    const list = <PaymentList frame={frame} box={paymentList} onPlaced={() => {}} />;
    const html = await markup(<svg aria-hidden="true">{list}</svg>);
    return [...html.matchAll(/aria-description="(.*?)"/g)].map(([, label]) => label);
  };
  const { frame } = page.now();
  expect(await readLabels(frame)).toEqual([expect.stringMatching(/25 USD.*held by R1.*ignored by R0/)]);
  const local = good(await page.engine.setLocalView(1, frame.cursor));
  expect(await readLabels(local.frame ?? local)).toEqual([
    expect.stringMatching(/25 USD.*: held for \d+ ms$/),
  ]);
});

it('keeps the lines of a row apart for a screen reader, and counts the rest in the last row', async () => {
  const page = await sandbox('pbft-log');
  await page.play();
  for (let payments = 0; payments < 7; payments++) await page.act([{ do: 'pay' }]);
  const { frame } = page.now();
  const { paymentList, list } = layOutWithList(frame, ...LAPTOP);
  const html = await markup(
    <svg aria-hidden="true">
      <PaymentList frame={frame} box={paymentList} onPlaced={() => {}} />
    </svg>,
  );
  expect(html).toMatch(/aria-label="[^"]*, on its way/);
  expect(html.match(/And \d+ more/g)).toEqual([`And ${list.more.waiting + list.more.answered} more`]);
});
