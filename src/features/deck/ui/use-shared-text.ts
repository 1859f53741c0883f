/**
 * Shows a text that another tab may change. Use it with `onInput`, and give the field no `value`, because
 * React would replace the whole text and move the caret to its end.
 */
import { type RefObject, useLayoutEffect } from 'react';
import { findChange } from '../../course/path/model/text-change.ts';

export function useSharedText(field: RefObject<HTMLTextAreaElement | null>, text: string): void {
  useLayoutEffect(() => {
    const area = field.current;
    if (area === null || area.value === text) return;
    const { from, to, insert } = findChange(area.value, text);
    area.setRangeText(insert, from, to, 'preserve');
  }, [field, text]);
}
