/** The marks of lateness go only into their own column of a gradebook. */
import { expect, it } from 'vitest';
import { findLateColumn } from '../../grading/model/gradebook/column.ts';

it.each([
  ['Canvas', ['Raft latency', 'Raft late work (3)'], -1],
  ['Canvas', ['Raft latency', 'Raft late'], 1],
  ['Canvas', ['Raft late (12)'], 0],
  ['Blackboard', ['Raft late [Total Pts: 0 Text] |77'], 0],
  ['Brightspace', ['Raft late Text Grade <Text>'], 0],
] as const)('%s: %j', (site, header, at) => {
  expect(findLateColumn(site, header, 'Raft')).toBe(at);
});
