/**
 * The page's JSX runtime: React's own, with display names. Hundreds of sentences say "R2" or "account 1", so
 * the names go in here, where text enters an element. No markup is read after that, so a name stays text.
 * A component that returns a bare string must wrap it in a fragment.
 */
import { createElement, type ElementType, type ReactNode } from 'react';
import * as react from 'react/jsx-runtime';
import { getOrInsert } from '../../core/kernel/maps/remembered.ts';
import { applyNames, canTakeNames } from '../../core/text/display-names.ts';
import { useNamed, useNames } from './names.ts';

const LABELS = ['title', 'aria-label', 'aria-description', 'aria-valuetext'] as const;

interface Props extends Partial<Record<(typeof LABELS)[number], string>> {
  readonly children?: ReactNode;
}

/** These elements show text as it was written. */
const VERBATIM: readonly unknown[] = ['code', 'pre', 'textarea'];

const labelledTags = new Map<string, ElementType>();

export const Fragment = react.Fragment;
export const jsx = addNames(react.jsx);
export const jsxs = addNames(react.jsxs);

/** The development server calls this instead of the two above. */
export function jsxDEV(type: ElementType, props: Props, key: string, isStatic: boolean): ReactNode {
  return (isStatic ? jsxs : jsx)(type, props, key);
}

/** A bare string gets no display names, so the user's "R1" is not taken for ours. */
export function Verbatim({ text }: { readonly text: string }): string {
  return text;
}

function addNames(create: typeof react.jsx): (type: ElementType, props: Props, key?: string) => ReactNode {
  return (type, props, key) => {
    const isTag = typeof type === 'string';
    if ((!isTag && type !== Fragment) || VERBATIM.includes(type)) return create(type, props, key);
    const children = nameChildren(props.children);
    // This must not depend on the label's text, because an element whose type changes loses the focus.
    const isLabelled = isTag && LABELS.some((label) => label in props);
    const shown = isLabelled ? getOrInsert(labelledTags, type, () => createLabelledTag(type)) : type;
    return create(shown, children === props.children ? props : { ...props, children }, key);
  };
}

function createLabelledTag(tag: string): ElementType {
  return function LabelledTag(props: Props): ReactNode {
    const names = useNames();
    const named = { ...props };
    for (const label of LABELS) {
      const text = props[label];
      if (typeof text === 'string') named[label] = applyNames(text, names);
    }
    return createElement(tag, named);
  };
}

function nameChildren(children: ReactNode, place = 0): ReactNode {
  if (Array.isArray(children)) return joinText(children).map(nameChildren);
  if (typeof children !== 'string' || !canTakeNames(children)) return children;
  return createElement(NamedText, { text: children, key: `text ${place}` });
}

/** `R{id}` arrives as two children. Every other child keeps its place, by which React knows it. */
function joinText(children: readonly ReactNode[]): ReactNode[] {
  const joined = [...children];
  for (let place = 1; place < joined.length; place++) {
    const before = joined[place - 1];
    const child = joined[place];
    const isText = typeof child === 'number' || typeof child === 'string';
    if (isText && typeof before === 'string') joined.splice(place - 1, 2, null, before + child);
  }
  return joined;
}

function NamedText({ text }: { readonly text: string }): string {
  return useNamed()(text);
}
