/** Links that name panels open the side panel at what they named, and each of its views has a link. */
import { expect, it } from 'vitest';
import { placeText, readPlace } from '../../../src/app/routes/place.ts';
import { applyPlace, placeNow } from '../../../src/app/routes/view-state.ts';
import { SIDE_VIEWS } from '../../../src/app/store/state/side.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';

async function openQuery(query: string) {
  const { store, actions } = pageOnFake();
  await actions.open({ kind: 'catalogue', id: 'first-light' });
  const { place, remark } = readPlace(query);
  expect([remark, applyPlace(store, place)]).toEqual([null, null]);
  return store.getState();
}

it.each([
  ['select=R2', null],
  ['open=feed', 'events'],
  ['open=feed,inspector', 'replica'],
  ['open=feed,inspector,timeline&tab=metrics', 'metrics'],
  ['open=inspector,table&tab=verdicts', 'table'],
  ['open=inspector,table&tool=search', 'search'],
  ['tab=notes', null],
  ['tab=faults', 'story'],
])('%s opens %s', async (query, side) => {
  expect((await openQuery(query)).side).toBe(side);
});

it.each([
  ['open=inspector', 'replica'],
  ['tab=replica', 'replica'],
  ['open=inspector&tab=evidence', 'evidence'],
  ['tool=search', 'search'],
  ['open=inspector&tab=metrics', 'metrics'],
  ['tool=branches', 'branches'],
  ['tool=mailbox', 'mailbox'],
  ['tool=members', 'members'],
  ['open=feed&tab=notes', 'events'],
  ['open=table', 'table'],
])('the released address %s opens %s, with the same replica and slot', async (query, side) => {
  const state = await openQuery(`select=R2&slot=1&${query}`);
  expect(state).toMatchObject({ side, selection: { kind: 'replica', replica: 2 }, pinnedSlot: 1 });
});

it.each(['tab=more', 'tab=quorum', 'tab=protocol', 'tool=why'])(
  'a link with the former view %s keeps the rest of its place, and gets a notice',
  (view) => {
    expect(readPlace(`at=12&${view}&select=R2`)).toEqual({
      place: readPlace('at=12&select=R2').place,
      remark: expect.stringContaining(view),
    });
  },
);

it('open=algorithm opens the listing', async () => {
  const state = await openQuery('open=algorithm');
  expect(state).toMatchObject({ side: null, panels: { algorithm: true } });
  expect(placeNow(state).panels).toEqual(['algorithm']);
});

it('the timeline and the diagram open beside any view', async () => {
  expect(await openQuery('open=feed,timeline')).toMatchObject({ panels: { timeline: true }, swapped: false });
  expect(await openQuery('open=diagram')).toMatchObject({ swapped: true });
  expect(await openQuery('open=timeline,diagram')).toMatchObject({ swapped: true });
});

it('every view comes back from its link', async () => {
  for (const side of [...SIDE_VIEWS, 'compose' as const]) {
    const link = placeText(placeNow({ ...(await openQuery('')), side }));
    expect((await openQuery(link)).side, link).toBe(side);
  }
});
