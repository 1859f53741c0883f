/**
 * What docs/pictures shows: each scene leads a visitor's page to the moment that is photographed. Nothing
 * hangs on the clock of the machine: marks in flight are drawn where their message is half-way.
 */
import { inMidFlight, rounds, toEvent, type Visit } from './visit.ts';

export const scenes: Readonly<Record<string, (visit: Visit) => Promise<void>>> = {
  'mid-prepare': async (visit) => {
    await visit.go('#/pbft/first-light');
    await rounds(visit, 2);
    await inMidFlight(visit);
  },
  'view-change': async (visit) => {
    await visit.go('#/pbft/primary-crash?at=700&open=timeline');
    const [first = 1] = await visit.hook.evaluate(({ engine }) => engine.search({ type: 'VIEW-CHANGE' }));
    await toEvent(visit, first - 1);
    await inMidFlight(visit);
  },
  'two-branches': async (visit) => {
    await visit.go('#/pbft/fault-free?at=200&open=timeline');
    await toEvent(visit, 60);
    await visit.hook.evaluate(async ({ store }) => {
      const { actions } = store.getState();
      await actions.intervene({ do: 'crash', replica: 0 });
      await actions.move({ kind: 'commit' });
      const other = store.getState().info?.branches.find(({ current }) => !current);
      if (other !== undefined) await actions.standBeside(other.id);
      await actions.walkDifference(false);
    });
  },
  workshop: async ({ go, page }) => {
    await page.setViewportSize({ width: 1366, height: 680 });
    await go('#/workshop/7');
    await page.getByRole('button', { name: 'Show this step' }).click();
    await page.locator('.step-view').waitFor();
  },
  lecture: async (visit) => {
    await visit.go('#/pbft/first-light?at=20');
    await visit.page.keyboard.press('l');
  },
  fork: (visit) => visit.go('#/pbft/fork-two-colluders?at=53'),
  'two-certificates': async (visit) => {
    await visit.go('#/pbft/fork-two-colluders?at=53&open=inspector');
    await visit.page.getByRole('button', { name: 'Safety violated' }).click();
    await visit.page.getByRole('button', { name: 'See the two certificates' }).click();
  },
  'view-change-story': async (visit) => {
    await visit.go('#/pbft/equivocating-primary?at=240&open=inspector&select=R1');
    await visit.page.keyboard.press('g');
    await visit.page.getByRole('button', { name: '3 What may be proposed' }).click();
  },
  'rule-card': async (visit) => {
    await visit.go('#/pbft/fault-free?at=40&open=inspector');
    await visit.hook.evaluate(async ({ engine, store }) => {
      for (let index = 0; index < 60; index += 1) {
        const event = await engine.event(index);
        if ('problem' in event || !event.rules.some(({ id }) => id === 'pbft/prepared')) continue;
        store.getState().actions.select({ kind: 'event', event: index });
        return;
      }
    });
  },
  'knows-true': async (visit) => {
    await visit.go('#/pbft/equivocating-primary?at=30&select=R2');
    await visit.page.keyboard.press('Shift+K');
  },
  n16: async (visit) => {
    await visit.go('#/pbft/fault-free');
    await visit.hook.evaluate(({ store }) => store.getState().actions.restart({ replicas: 16 }));
    await rounds(visit, 2);
    await inMidFlight(visit);
  },
  'quorum-n10': async (visit) => {
    await visit.go('#/pbft/equivocating-primary?open=inspector&select=R1');
    await visit.hook.evaluate(async ({ store }) => {
      const { actions } = store.getState();
      await actions.restart({ replicas: 10 });
      await actions.move({ kind: 'time', target: 60_000 });
      actions.select({ kind: 'replica', replica: 1 });
    });
  },
  'diagram-100': async (visit) => {
    await visit.go('#/pbft/primary-crash?at=260&open=timeline');
    await visit.page.keyboard.press('d');
  },
  'diagram-10000': (visit) => longRun(visit, 7, 10_800_000),
  'diagram-100000': (visit) => longRun(visit, 40, 3_300_000),
};

/** The diagram of everything, large, after so much simulated time in μs. */
async function longRun(visit: Visit, replicas: number, time: number): Promise<void> {
  await visit.go('#/pbft/fault-free?open=timeline');
  await visit.hook.evaluate(
    async ({ store }, { replicas, time }) => {
      const { actions } = store.getState();
      await actions.restart({ replicas, count: 200 });
      await actions.move({ kind: 'time', target: time });
    },
    { replicas, time },
  );
  await visit.page.keyboard.press('d');
  // Of a shorter run a part says more than the whole.
  const narrower = visit.page.getByRole('button', { name: 'Narrower' });
  if (replicas > 31) await visit.page.getByRole('button', { name: 'Whole run' }).click();
  else for (let press = 0; press < 3; press += 1) await narrower.click();
}
