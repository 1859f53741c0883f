/** The settings of a course site that matter for a package, under the names that Moodle gives them. */
import type { Material } from './material.ts';

export interface SiteSetting {
  readonly name: string;
  readonly value: string;
  readonly reason: string;
}

const DISPLAY: readonly SiteSetting[] = [
  {
    name: 'Display package',
    value: 'New window',
    reason: 'In Moodle’s own frame, the main button can be out of sight.',
  },
  {
    name: 'Display content structure in player',
    value: 'Disabled',
    reason: 'It lists only one entry, and takes space from the picture.',
  },
];

export function listSiteSettings(kind: Material['kind']): readonly SiteSetting[] {
  const attempts = { name: 'Number of attempts', value: '1 attempt' };
  if (kind !== 'round')
    return [
      { ...attempts, reason: 'Students can still leave and continue later. A new attempt starts over.' },
      ...DISPLAY,
    ];
  return [
    {
      ...attempts,
      reason: 'Otherwise a student gets the same questions again.',
    },
    {
      name: 'Disable preview mode',
      value: 'Yes',
      reason: 'A preview would also show the student’s questions.',
    },
    ...DISPLAY,
  ];
}
