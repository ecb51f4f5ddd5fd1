import { expect, test } from '@jest/globals';
import type { FaultRecord } from '../../model/record.ts';
import { haltedMembers } from './member_routes.ts';

const members = (['running', 'running', 'running', 'paused'] as const).map((state, index) => ({ index, state }));
const CUT = { name: 'cut', kind: 'partition', target: 'any', injectedAt: 1, parameters: { clients: true } } as const;

test.each<[string, FaultRecord, number[]]>([
  ['of a node and its clients', { ...CUT, node: 1 }, [1, 3]],
  ['of groups, whose first loses its clients', { ...CUT, groups: [[2], [0, 1]] }, [2, 3]],
  ['that spares the clients', { ...CUT, node: 1, parameters: {} }, [3]],
  ['that is healed', { ...CUT, node: 1, healedAt: 2 }, [3]],
])('with a partition %s, nobody waits for the members that cannot answer', (_, fault, halted) =>
  expect(haltedMembers(members, [fault])).toEqual(halted),
);
