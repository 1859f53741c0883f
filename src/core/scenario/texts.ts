/** What the author of a scenario wrote for its readers. */
import type { Scenario } from './types.ts';

export function listTexts({
  title = '',
  story = [],
  captions = [],
  conclusion = '',
}: Partial<Scenario>): readonly string[] {
  return [title, ...story, ...captions.map(({ say }) => say), conclusion];
}

/** Such a text would make no sense if the page called the client after a person. */
export function mentionsClientId(text: string): boolean {
  return /\bc\d+\b/.test(text);
}
