/** The page's search gives one answer with any number of workers. Here they take turns in one thread. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { startSearch } from '../../src/explore/page-search/client.ts';
import { createQuestion } from '../../src/explore/page-search/rule-question.ts';
import { createSharedSearch, serveBatches } from '../../src/explore/page-search/threads.ts';

function openSearch(threads, serve = serveBatches) {
  const channels = Array.from({ length: threads - 1 }, () => new MessageChannel());
  for (const { port2 } of channels) {
    serve(port2);
    onTestFinished(() => port2.close());
  }
  const search = createSharedSearch(channels.map(({ port1 }) => port1));
  return async (without, budget) => {
    let tried = [];
    const question = { ...createQuestion({ protocol: 'pbft', without, seed: 1 }), budget };
    const found = await search(question, (progress) => {
      tried = progress.tried;
    });
    return { found, tried };
  };
}

it('finds the same with one, two and three workers, also in a second search', async () => {
  const answers = [];
  for (const threads of [1, 2, 3]) {
    const search = openSearch(threads);
    answers.push([await search(['no-commit-phase'], 400), await search([], 10)]);
  }
  expect(answers[0].map(({ found }) => found !== null)).toEqual([true, false]);
  expect(answers.slice(1)).toEqual([answers[0], answers[0]]);
}, 300_000);

it('gives no answer if a helper fails', async () => {
  const search = openSearch(2, (port) => {
    port.onmessage = ({ data: { id } }) => port.postMessage({ id, error: new Error('broken') });
    port.postMessage('ready');
  });
  await expect(search([], 400)).rejects.toThrow('broken');
}, 300_000);

function stubWorkers(cores) {
  const workers = [];
  class FakeWorker extends EventTarget {
    postMessage = () => workers.push(this);
    terminate = () => {};
  }
  vi.stubGlobal('Worker', FakeWorker);
  vi.stubGlobal('navigator', { hardwareConcurrency: cores });
  onTestFinished(() => void vi.unstubAllGlobals());
  return workers;
}

it.each([
  { cores: 16, budget: 5_440, started: 3 },
  { cores: 16, budget: 100_000, started: 2 },
  { cores: 16, budget: null, started: 2 },
  { cores: 1, budget: null, started: 1 },
])('starts only the workers that fit into the memory and the cores: %j', ({ cores, budget, started }) => {
  const workers = stubWorkers(cores);
  startSearch({ ...createQuestion({ protocol: 'pbft', without: [], seed: 1 }), budget }, () => {});
  workers[0].dispatchEvent(new MessageEvent('message', { data: { elapsedMs: 5_000 } }));
  expect(workers).toHaveLength(started);
});

it('goes on without a helper that does not load, but not without one that breaks', () => {
  const workers = stubWorkers(3);
  const news = [];
  startSearch({ protocol: 'pbft', without: [], seed: 1 }, (latest) => news.push(latest));
  workers[0].dispatchEvent(new MessageEvent('message', { data: { elapsedMs: 5_000 } }));
  workers[1].dispatchEvent(new Event('error'));
  expect(news.at(-1).isOver).toBe(false);
  workers[2].dispatchEvent(Object.assign(new Event('error'), { message: 'broken' }));
  expect(news.at(-1)).toMatchObject({ isOver: true, problem: expect.any(String) });
});
