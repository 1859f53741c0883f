/** A stage's text, in which code stands between backticks. Everything else stays text. */
import { createElement, Fragment } from 'react';

export function Prose({ text }: { readonly text: string }) {
  const parts = text
    .split(/`([^`]+)`/)
    .map((part, at) => (at % 2 ? createElement('code', null, part) : part));
  return createElement(Fragment, null, ...parts);
}
