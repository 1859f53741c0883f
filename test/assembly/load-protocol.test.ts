/** A worker of the page loads one protocol by its id, without the registry. */
import { afterEach, expect, it } from 'vitest';
import { loadProtocol } from '../../src/assembly/load-protocol.ts';
import { loaded } from '../../src/assembly/loaded.ts';
import { builtIn, protocols } from '../../src/assembly/protocols.ts';

afterEach(() => {
  loaded.protocols = protocols;
});

it.each(Object.values(builtIn))(
  '$id alone is the protocol of the registry, with all its lies',
  async (whole) => {
    loaded.protocols = {};
    const alone = await loadProtocol(whole.id);
    expect(alone.cluster).toBe(whole.cluster);
    expect(alone.title).toBe(whole.title);
    expect(Object.keys(alone.behaviours)).toEqual(Object.keys(whole.behaviours));
    expect(loaded.protocols).toEqual({ [whole.id]: alone });
    expect(await loadProtocol(whole.id)).toBe(alone);
  },
);
