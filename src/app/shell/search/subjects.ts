/** The subjects that the protocols and the labs declare in their own folders. */
import type { Subject } from '../../../protocols/about.ts';
import { hasName } from '../../word-index/stems.ts';

const ofProtocols = import.meta.glob<Subject[]>('../../../protocols/*/subjects.ts', {
  eager: true,
  import: 'subjects',
});
const ofLabs = import.meta.glob<Subject[]>('../../../features/*/ui/subjects.ts', {
  eager: true,
  import: 'subjects',
});

export const protocolSubjects: readonly Subject[] = Object.values(ofProtocols).flat();
export const labSubjects: readonly Subject[] = Object.values(ofLabs).flat();

/** The subjects that the text names, and that the product does not have. */
export function findUncoveredSubjects(typed: string): readonly Subject[] {
  return protocolSubjects.filter(({ isUncovered, ...subject }) => isUncovered && isNamed(subject, typed));
}

export function isNamed({ title, also = [] }: Subject, typed: string): boolean {
  return [title, ...also].some((name) => hasName(typed, name));
}
