/** One hook submits all forms of the page. */
import { createElement, type FormEvent } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it, vi } from 'vitest';
import { useSubmit } from '../../../src/app/widgets/use-submit.ts';

/** A form's handler, as a component gets it. */
function handlerOf(send: () => unknown): () => Promise<void> {
  let onSubmit: ReturnType<typeof useSubmit> | null = null;
  // biome-ignore lint/correctness/noComponentHookFactories: it is rendered once, to reach the hook.
  const Form = () => {
    onSubmit = useSubmit(send);
    return null;
  };
  renderToStaticMarkup(createElement(Form));
  const submit = { preventDefault: vi.fn() };
  return async () => {
    await onSubmit?.(submit as unknown as FormEvent);
    expect(submit.preventDefault).toHaveBeenCalled();
  };
}

it('sends once for a double click, and again after the answer', async () => {
  let answer = (): void => {};
  const send = vi.fn(
    () =>
      new Promise<void>((resolve) => {
        answer = resolve;
      }),
  );
  const press = handlerOf(send);
  const first = press();
  await press();
  expect(send).toHaveBeenCalledTimes(1);
  answer();
  await first;
  void press();
  expect(send).toHaveBeenCalledTimes(2);
});

it('can send again after a failure', async () => {
  const send = vi.fn().mockRejectedValueOnce(new Error('lost'));
  const press = handlerOf(send);
  await expect(press()).rejects.toThrow('lost');
  await press();
  expect(send).toHaveBeenCalledTimes(2);
});
