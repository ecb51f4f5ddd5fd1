import { expect, test } from '@jest/globals';
import type { FaultRecord, RunRecord } from '../../model/record.ts';
import { START, syntheticRecord } from '../testdata/synthetic.ts';
import { at } from '../testing/logged_run.ts';
import { memberLanes } from './member_lanes.ts';

function lanes(fault: Partial<FaultRecord>, members?: RunRecord['members']) {
  const faults = [
    { name: 'f', kind: 'partition' as const, target: 'any', injectedAt: at(10), healedAt: at(20), ...fault },
  ];
  return memberLanes({ ...syntheticRecord('fail'), faults, members }).map(({ bars }) =>
    bars.map(({ from, text }) => `${(from - START) / 1000} ${text}`),
  );
}

test('a lane has the role of a node that is cut off, and an end that no fault ordered', () => {
  const states = [
    { at: at(0.1), state: 'running', role: 'leader' },
    { at: at(25), state: 'running', role: 'follower' },
    { at: at(40), state: 'stopped' },
  ] as const;
  expect(lanes({ node: 0 }, [{ name: 'node 0', states }])).toEqual([
    ['0 leader', '10 leader, cut off', '20 leader', '25 follower', '40 down'],
  ]);
});

test('a lane shows when a member runs and is not ready', () => {
  const states = [
    { at: at(0.1), state: 'running' },
    { at: at(11), state: 'running', isUnready: true },
    { at: at(22), state: 'running' },
  ] as const;
  expect(lanes({ node: 1 }, [{ name: 'node 0', states }])).toEqual([['0 up', '11 not ready', '22 up']]);
});

test('a node that is in both groups is not cut off', () => {
  expect(
    lanes({
      groups: [
        [0, 1],
        [1, 2],
      ],
    }).map((bars) => bars[1]),
  ).toEqual(['10 cut off from node 2', undefined, '10 cut off from node 0']);
});

test('an older run has the states that its faults tell, unless they had no effect', () => {
  expect(lanes({ kind: 'pause', node: 0 })[0]).toEqual(['0 up', '10 paused', '20 up']);
  expect(lanes({ kind: 'power_failure', nodes: [0, 1], healedAt: undefined })[1]).toEqual(['0 up', '10 down']);
  expect(lanes({ node: 0, noEffect: 'nothing was dropped' })[0]).toEqual(['0 up']);
});

test('a lane has the name of its service, and a job that has finished is not down', () => {
  const members = [
    { name: 'node 0', log: 'logs/container-api.log', states: [{ at: at(0), state: 'running' }] },
    { name: 'migrate', states: [{ at: at(0), state: 'stopped', isFinished: true }] },
  ] as const;
  const record = { ...syntheticRecord('fail'), faults: [], members };
  expect(memberLanes({ ...record, checkers: undefined })).toMatchObject([
    { name: 'api', bars: [{ kind: 'up' }] },
    { name: 'migrate', bars: [{ kind: 'phase', text: 'finished' }] },
  ]);
  expect(memberLanes({ ...record, checkers: {} as RunRecord['checkers'] })[0]!.name).toBe('api (node 0)');
});
