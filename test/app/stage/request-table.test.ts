/** The tables say what has become of a payment at each replica. */
import { createElement } from 'react';
import { expect, it } from 'vitest';
import { TableTwin } from '../../../src/app/stage/stage-table.tsx';
import { markup, textOf } from '../../support/app/render.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { good } from '../../support/pages.ts';

async function readRow(frame, info): Promise<string[]> {
  const html = await markup(createElement(TableTwin), { frame, info });
  const [, body] = /aria-label="Payments".*?<tbody>(.*?)<\/tbody>/.exec(html);
  return body.split(/<\/t[dh]>/, 4).map(textOf);
}

it('shows who ignores a payment and who holds it, but a follower knows only its own part', async () => {
  const { engine } = await sandbox({
    version: 1,
    id: 'censored',
    protocol: { id: 'pbft', replicas: 4 },
    network: { delayMs: { min: 20, max: 20 } },
    workload: { count: 1 },
    commands: [{ atMs: 0, do: 'behave', replica: 0, as: 'drop-client', client: 'c0' }],
  });
  const { frame, info } = good(await engine.move(0, { kind: 'time', target: 330_000 }));
  const [, letter, state, atReplicas] = await readRow(frame, info);
  expect([letter, state]).toEqual(['none', expect.stringMatching(/^held/)]);
  expect(atReplicas.split(';')).toEqual([
    expect.stringMatching(/R0.*ignored/),
    expect.stringMatching(/R1.*R2.*R3.*held/),
  ]);
  const local = good(await engine.setLocalView(1, frame.cursor));
  expect((await readRow(local, info))[3].match(/R\d/g)).toEqual(['R1']);
});
