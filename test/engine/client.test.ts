/** The worker border of the engine, and the page's own thread where the browser gives no worker. */

import { afterEach, describe, expect, it, vi } from 'vitest';
import { createEngineClient } from '../../src/engine/client.ts';
import { createEngine } from '../../src/engine/engine.ts';
import { serveEngine } from '../../src/engine/serve.ts';
import type { RpcMessage } from '../../src/session/threads/connect.ts';

/** A worker on this thread. Messages are copied or transferred as a browser does it. */
class TestWorker extends EventTarget {
  static made: TestWorker[] = [];
  /** The answers as the engine gave them. */
  readonly sent: RpcMessage[] = [];
  ended = false;
  private take: ((message: RpcMessage) => void) | null = null;
  constructor() {
    super();
    TestWorker.made.push(this);
  }
  /** Until then, it answers nothing. */
  run(): void {
    serveEngine({
      on: (take) => void Object.assign(this, { take }),
      post: (message, transfer = []) => {
        this.sent.push(message);
        this.dispatchEvent(new MessageEvent('message', { data: structuredClone(message, { transfer }) }));
      },
    });
  }
  fail(message: string): void {
    this.take = null;
    this.dispatchEvent(Object.assign(new Event('error'), { message }));
  }
  postMessage(message: RpcMessage): void {
    queueMicrotask(() => this.take?.(structuredClone(message)));
  }
  terminate(): void {
    this.ended = true;
  }
}

function withWorker(kind: unknown): TestWorker[] {
  TestWorker.made = [];
  vi.stubGlobal('Worker', kind);
  return TestWorker.made;
}

function inWorker() {
  const made = withWorker(TestWorker);
  const engine = createEngineClient();
  // The first call starts the worker.
  void engine.dismissWorkers();
  const [worker] = made as [TestWorker];
  worker.run();
  return { engine, worker };
}

afterEach(() => void vi.unstubAllGlobals());

describe('an engine in a worker', () => {
  const source = { kind: 'catalogue', id: 'first-light' } as const;
  const far = { kind: 'event', target: 200 } as const;

  it('answers a call only after the calls before it', async () => {
    const { engine } = inWorker();
    const [, , hash] = await Promise.all([
      engine.open(source, 'inline'),
      engine.move(0, far),
      engine.traceHash(200),
    ]);
    const direct = createEngine();
    await direct.open(source, 'inline', 200);
    expect(hash).toBe(await direct.traceHash(200));
  });

  it('transfers columns, and sends each mark once', async () => {
    const { engine, worker } = inWorker();
    await engine.open(source, 'inline');
    const { marks } = (await engine.move(0, far)).info;
    expect(marks.length).toBeGreaterThan(0);
    expect((await engine.move(200, { kind: 'start' })).info.marks).toBe(marks);
    expect(worker.sent.at(-1)?.r).toMatchObject({ info: { marks: { kept: marks.length, added: [] } } });
    expect((await engine.arrows(0)).cursor.length).toBeGreaterThan(0);
    expect(worker.sent.at(-1)?.r).toHaveProperty('cursor.length', 0);
  });

  it('goes on after a call that failed, and rejects what waits when it breaks', async () => {
    const { engine, worker } = inWorker();
    await expect(engine.traceHash(1)).rejects.toThrow('expected an open run');
    await expect(engine.feature('proofs', 'no-such-call', [])).rejects.toThrow('no-such-call');
    expect(await engine.open(source, 'inline')).toHaveProperty('frame');
    const waiting = engine.traceHash(2);
    worker.fail('gone');
    await expect(waiting).rejects.toThrow('gone');
  });
});

describe('a browser without workers', () => {
  const refusing = function refuses() {
    throw new Error('blocked');
  };

  it.each([
    ['no Worker at all', undefined],
    ['a Worker that throws', refusing],
  ])('%s: the engine runs on the page, all replicas inline', async (_, kind) => {
    withWorker(kind);
    const engine = createEngineClient();
    const opened = await engine.open({ kind: 'catalogue', id: 'first-light' }, 'workers');
    expect(opened).toMatchObject({ info: { host: 'inline', scenario: { id: 'first-light' } } });
  });

  it('takes over the calls of a worker that never ran', async () => {
    const made = withWorker(TestWorker);
    const engine = createEngineClient();
    const catalogue = engine.catalogue();
    made[0]?.fail('could not load');
    expect((await catalogue).length).toBeGreaterThan(5);
    expect((await engine.catalogue()).length).toBeGreaterThan(5);
    expect(made[0]?.ended).toBe(true);
  });
});
