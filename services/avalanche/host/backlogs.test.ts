import { expect, test } from '@jest/globals';
import { Backlogs } from './backlogs.ts';

function create(stakes = [1, 1, 1]) {
  const clock = { ms: 0 };
  const posted: number[][] = [];
  const backlogs = new Backlogs({ stakes, post: (ms, to) => posted.push([to, ms]), now: () => clock.ms });
  const tellAt = (ms: number) => {
    clock.ms = ms;
    backlogs.tell();
    return posted.splice(0);
  };
  return { backlogs, clock, tellAt };
}

test('an issuer is told while its vertex waits long, and once when that is over', async () => {
  const { backlogs, tellAt } = create();
  const { promise, resolve } = Promise.withResolvers<void>();
  const work = backlogs.during(2, promise);
  expect(tellAt(100)).toEqual([]);
  expect(tellAt(130)).toEqual([[2, 130]]);
  resolve();
  await work;
  expect(tellAt(150)).toEqual([[2, 0]]);
  expect(tellAt(175)).toEqual([]);
});

test('the wait is beyond the limit while the issuer is not read from, or clients are refused here', () => {
  const { backlogs, tellAt } = create();
  void backlogs.during(1, new Promise(() => {}));
  backlogs.hold(1);
  expect(tellAt(150)).toEqual([[1, 650]]);
  expect(tellAt(175)).toEqual([[1, 175]]);
  backlogs.overloaded();
  expect(tellAt(200)).toEqual([[1, 700]]);
});

test('less than a third of the stake keeps no client out, nor does a process that has fallen silent', () => {
  const { backlogs, clock } = create([5, 1, 1, 1, 1]);
  backlogs.heard(1, 9000);
  backlogs.heard(2, 8000);
  expect(backlogs.elsewhereMs).toBe(0);
  backlogs.heard(3, 700);
  expect(backlogs.elsewhereMs).toBe(700);
  clock.ms = 1001;
  expect(backlogs.elsewhereMs).toBe(0);
});

test('frames that wait for the connections to a third of the stake are a backlog, and those to fewer are not', () => {
  const delays: [number, number][] = [[1, 900]];
  const backlogs = new Backlogs({ stakes: [1, 1, 1, 1], post() {}, delays: () => delays });
  backlogs.tell();
  expect(backlogs.elsewhereMs).toBe(0);
  delays.push([2, 700]);
  backlogs.tell();
  expect(backlogs.elsewhereMs).toBe(0);
  backlogs.tell();
  expect([backlogs.linksMs, backlogs.elsewhereMs]).toEqual([700, 700]);
});
