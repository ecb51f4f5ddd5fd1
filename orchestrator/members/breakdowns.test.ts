import { describe, expect, test } from '@jest/globals';
import type { ExitRecord } from '../model/exits.ts';
import type { FaultRecord } from '../model/record.ts';
import type { ExitStatus } from '../programs/process/exit_status.ts';
import { breakdownsAmongExits, type Examination, type Examined, examine } from './breakdowns.ts';

const AT = 50_000;
const PANIC = 'panic: tocommit(7) is out of range';
const NO_PEERS = 'error: lost the quorum, giving up';
const CUT = { kind: 'partition', node: 0, injectedAt: AT - 1000, healedAt: AT + 1000 };
const UNHEALED = { ...CUT, healedAt: undefined, error: 'could not be healed: it has exited' };
const STALL = { ...CUT, kind: 'disk_stall', healedAt: AT - 10 };
const JOINS = { kind: 'add', node: 0, injectedAt: AT - 2000 };
const NIL = 'panic: runtime error: invalid memory address or nil pointer dereference';
const ABORTED: ExitStatus = { code: null, signal: 'SIGABRT' };
const SEGV: ExitStatus = { code: null, signal: 'SIGSEGV' };

interface Life {
  /** The log with which it has ended; without it, the node runs. */
  readonly log?: string;
  readonly status?: ExitStatus;
  /** The logs with which its next starts end. After those it runs. */
  readonly nextLogs?: readonly string[];
  /** The number of questions after which it is ready. */
  readonly readyAfter?: number;
  readonly more?: Partial<Examined>;
}

function node(index: number, { log, status = { code: 1, signal: null }, nextLogs = [], readyAfter = 0, more }: Life) {
  const logs = [log, ...nextLogs];
  let questions = 0;
  return {
    index,
    name: `node ${index}`,
    get state() {
      return logs[0] === undefined ? ('running' as const) : ('stopped' as const);
    },
    get exitStatus() {
      return logs[0] === undefined ? undefined : status;
    },
    logTail: (lines: number) => (logs[0] ?? 'listening').split('\n').slice(-lines).join('\n'),
    readiness: async () => ++questions > readyAfter || 'refused',
    start: async () => void logs.shift(),
    ...(more as object),
  } satisfies Examined;
}

function look(lives: readonly Life[], faults: readonly object[] = [], more: Partial<Examination> = {}) {
  const members = lives.map((life, index) => node(index, life));
  const exits = () =>
    members.filter(({ exitStatus }) => exitStatus).map(({ name }) => ({ name, at: AT }) as ExitRecord);
  return examine({
    members,
    exits,
    faults: faults as FaultRecord[],
    mayExit: () => false,
    patienceMs: 0,
    graceMs: 0,
    restartMs: 0,
    signal: new AbortController().signal,
    watchStarvation: () => () => false,
    ...more,
  });
}

const always = (log: string): Life => ({ log, nextLogs: [log, log, log] });
const kinds = async (...given: Parameters<typeof look>) => (await look(...given)).map(({ kind = 'excused' }) => kind);

describe('the line that says why', () => {
  const dump = Array.from({ length: 100 }, () => '\t/src/errors.go:12 failed to unwind').join('\n');
  test.each([
    [`starting\n${PANIC}\n${dump}`, PANIC],
    [
      `7:M 01 Jan 2026 10:00:00.123 # ==> aof.c:88 'len > 0' is not true\n${dump}`,
      "# ==> aof.c:88 'len > 0' is not true",
    ],
    [
      'file:///a.js:3\nTypeError: x is not a function\n    at f (a.js:3:1)\n\nNode.js v22.1.0',
      'TypeError: x is not a function',
    ],
    ['{"level":"fatal","msg":"cannot read the log","error":"short read"}', 'cannot read the log: short read'],
    [`${NIL} [recovered]\n\tpanic: execute job failed\n\n${dump}`, `${NIL} [recovered]`],
    [`${NIL}\n${dump}\nstarting\n${PANIC}\n${dump}`, PANIC],
    [
      'java.lang.RuntimeException: Unable to run\n\tat A.b(A.java:1)\nCaused by: java.io.EOFException\n\t... 4 more',
      'java.lang.RuntimeException: Unable to run, caused by java.io.EOFException',
    ],
    ['WARN retrying\nCaused by: java.net.ConnectException: refused\nFATAL a gap in the log', 'FATAL a gap in the log'],
    ['listening\nbye', undefined],
  ])('is found in %#', async (log, cause) => {
    expect((await look([{ log }])).map((each) => each.cause)).toEqual([cause]);
  });
});

describe('a node that has ended', () => {
  test('is started again, and the sentence says whether it ran', async () => {
    expect(await look([{ log: PANIC }, always(PANIC)])).toMatchObject([
      {
        kind: 'crash',
        text: `node 0 stopped unexpectedly (it exited with code 1) and ran again after a restart: ${PANIC}`,
      },
      { kind: 'no start', text: `node 1 stopped unexpectedly (it exited with code 1) and fails to restart: ${PANIC}` },
    ]);
  });

  test('is not said to run while it is still starting', async () => {
    const [diagnosis] = await look([{ log: PANIC, readyAfter: 1000 }]);
    expect(diagnosis!.text).toContain('and was restarted, but was not ready yet');
  });

  const earlier = (kind: string, position = 0) => [{ kind, node: position, injectedAt: 1000, healedAt: 2000 }];
  test.each<[string, Life, readonly object[], string]>([
    ['for lack of peers', { log: NO_PEERS }, [CUT], 'excused'],
    ['for lack of peers, and needs a second start', { log: NO_PEERS, nextLogs: [NO_PEERS] }, [CUT], 'excused'],
    ['for lack of peers that are all there', { log: NO_PEERS }, [], 'crash'],
    ['for lack of peers, also after the heal', always(NO_PEERS), [CUT], 'no start'],
    ['for lack of peers that are lost for good', always(NO_PEERS), [{ ...CUT, isPermanent: true }], 'excused'],
    ['with a panic about a peer', { log: 'panic: peer 2 is ahead' }, [CUT], 'crash'],
    ['with another error during a partition', { log: 'fatal: a gap in the log' }, [CUT], 'crash'],
    ['by SIGSEGV', { log: NO_PEERS, status: { code: null, signal: 'SIGSEGV' } }, [CUT], 'crash'],
    ["by the kernel's SIGKILL", { log: '', status: { code: null, signal: 'SIGKILL' } }, [], 'excused'],
    ['just after a full disk', { log: PANIC }, [{ ...CUT, kind: 'disk_full', healedAt: AT - 10 }], 'excused'],
    ['just after io_error', { log: PANIC }, [{ ...CUT, kind: 'io_error', healedAt: AT - 10 }], 'excused'],
    ['for good after a full disk', always(PANIC), [{ ...CUT, kind: 'disk_full' }], 'no start'],
    ['long after a full disk', { log: PANIC }, earlier('disk_full'), 'crash'],
    ['for good after a flipped bit', always(PANIC), earlier('flipped_bit'), 'excused'],
    ["for good after another node's damage", always(PANIC), earlier('corrupt_file', 1), 'no start'],
    ['for good after a power failure', always(PANIC), earlier('power_failure'), 'no start'],
    ['for good under a partition that could not be healed', always(NO_PEERS), [UNHEALED], 'excused'],
    ['for good after a pause that could not be healed', always(NO_PEERS), [{ ...UNHEALED, kind: 'pause' }], 'no start'],
    ['with a panic just after a stall', { log: PANIC }, [STALL], 'crash'],
    ['with an error just after a stall', { log: 'fatal: the lease is over' }, [STALL], 'excused'],
    ['with a panic about the stall', { log: 'panic: disk stall detected: no sync within 20s' }, [STALL], 'excused'],
    ['by SIGABRT because of the stall', { log: 'fatal: the disk is too slow', status: ABORTED }, [STALL], 'excused'],
    ['by SIGABRT after a warning of the stall', { log: 'warning: slow fdatasync', status: ABORTED }, [STALL], 'crash'],
    ['by SIGSEGV after an error of the stall', { log: 'error: the disk is slow', status: SEGV }, [STALL], 'crash'],
    ['with a panic while it joined', { log: PANIC }, [JOINS], 'crash'],
    ['by SIGSEGV while it joined', { log: 'joining', status: SEGV }, [JOINS], 'crash'],
    ['with an error while it joined', { log: 'fatal: no snapshot' }, [JOINS], 'excused'],
    ['as the members refused it', { log: 'panic: cluster ID mismatch' }, [JOINS], 'excused'],
    ['as the members had dropped it', { log: 'panic: the member has been permanently removed' }, [JOINS], 'excused'],
    ['with a runtime error after a kill while it joined', { log: NIL }, [JOINS, { ...CUT, kind: 'kill' }], 'crash'],
    ['after it was removed and added again', { log: PANIC }, [...earlier('remove'), { ...CUT, kind: 'add' }], 'crash'],
    ['after its removal', { log: PANIC, more: { isOutside: true } }, earlier('remove'), 'excused'],
    ['as its port is taken', always('listen: address already in use'), [], 'excused'],
    [
      'after a kill while it joined',
      always(PANIC),
      [...earlier('add'), { kind: 'kill', node: 0, injectedAt: 1500 }],
      'excused',
    ],
  ])('%s', async (_, life, faults, kind) => {
    expect(await kinds([life, {}], faults)).toEqual([kind]);
  });

  test('must only start again if `may_exit` names it', async () => {
    const allowed = { mayExit: () => true };
    expect(await look([{ log: PANIC }], [], allowed)).toEqual([]);
    expect(await kinds([always(PANIC)], [], allowed)).toEqual(['no start']);
    expect(await kinds([{ ...always('done'), status: { code: 0, signal: null } }], [], allowed)).toEqual(['excused']);
  });

  test('counts if it ends while it is waited for', async () => {
    const [running, dead] = [node(0, {}), node(0, always(PANIC))];
    let current = running;
    const readiness = async () => {
      current = dead;
      return 'refused';
    };
    const member = new Proxy(running, {
      get: (_, name) => (name === 'readiness' ? readiness : Reflect.get(current, name)),
    });
    const exits = () => (current === dead ? [{ name: 'node 0', at: AT } as ExitRecord] : []);
    expect(await kinds([], [], { members: [member], exits, patienceMs: 60_000 })).toEqual(['no start']);
  });

  test('is awaited after each start, even if a fault excuses nodes that are not ready', async () => {
    let questions = Number.POSITIVE_INFINITY;
    const hasEnded = () => questions >= 2;
    const member: Examined = {
      ...node(0, { log: PANIC }),
      get state() {
        return hasEnded() ? 'stopped' : 'running';
      },
      get exitStatus() {
        return hasEnded() ? { code: 1, signal: null } : undefined;
      },
      readiness: async () => `refused ${++questions} times`,
      async start() {
        questions = 0;
      },
    };
    const more = { members: [member], exits: () => [], patienceMs: 60_000 };
    expect(await kinds([], [{ ...CUT, kind: 'io_error' }], more)).toEqual(['no start']);
  });

  test('counts if it ends while the checkers read', () => {
    const members = [node(0, { log: PANIC }), node(1, { log: NO_PEERS })];
    const exits = () =>
      [PANIC, NO_PEERS].map(
        (cause, index) => ({ name: `node ${index}`, at: AT, how: 'exited with code 1', cause }) as ExitRecord,
      );
    const faults = [CUT] as FaultRecord[];
    expect(breakdownsAmongExits({ members, exits, faults, mayExit: () => false })).toMatchObject([
      { name: 'node 0', kind: 'crash', cause: PANIC },
    ]);
  });

  test('counts if it panics after an end that was excused', () => {
    const first = { name: 'node 0', at: AT, how: 'exited with code 1', cause: NO_PEERS };
    const laterCrashes = [{ at: AT + 500, how: 'exited with code 2', cause: PANIC }];
    const given = { members: [node(0, {})], exits: () => [{ ...first, laterCrashes }], mayExit: () => false };
    const under = (fault: object) => breakdownsAmongExits({ ...given, faults: [fault] } as never);
    expect(under(CUT)).toMatchObject([{ name: 'node 0', kind: 'crash', cause: PANIC, at: AT + 500 }]);
    expect(under({ ...CUT, kind: 'disk_full' })).toEqual([]);
  });

  test('is no breakdown if its end was excused and Gameday cannot start it', async () => {
    const more = { start: () => Promise.reject(new Error('no disk')) };
    expect(await kinds([{ log: NO_PEERS, more }], [CUT])).toEqual(['excused']);
  });

  test('is the only breakdown if the others wait for it', async () => {
    expect(await kinds([always(PANIC), { readyAfter: Number.POSITIVE_INFINITY }])).toEqual(['no start']);
  });
});

describe('a node that is not ready', () => {
  const hung = { readyAfter: Number.POSITIVE_INFINITY };

  test('is waited for', async () => {
    expect(await look([{ readyAfter: 3 }], [], { patienceMs: 60_000 })).toEqual([]);
  });

  test('is a breakdown in the end, unless the machine was too busy to tell', async () => {
    expect(await kinds([hung], [CUT])).toEqual(['not ready']);
    expect(await kinds([hung], [CUT], { watchStarvation: () => () => true })).toEqual(['excused']);
  });

  test('is no breakdown if it lacks a sidecar that may end', async () => {
    const exits = () => [
      { name: 'exporter of node 0', at: AT, how: 'exited with code 0', isAllowed: true } as ExitRecord,
    ];
    expect(await kinds([hung], [], { exits })).toEqual([]);
  });

  test.each([
    ['after the heal', { healedAt: AT + 2000 }, 'not ready'],
    ['before the heal', { healedAt: AT + 500 }, 'excused'],
    ['by a crash point, which may have missed', { healedAt: AT + 2000, parameters: { call: 'fsync' } }, 'excused'],
    ['of another node', { healedAt: AT + 2000, node: 1 }, 'excused'],
  ])('after a full disk and a start %s', async (_, start, kind) => {
    const faults = [
      { ...CUT, kind: 'disk_full' },
      { ...CUT, kind: 'kill', injectedAt: AT, ...start },
    ];
    expect(await kinds([hung], faults)).toEqual([kind]);
  });

  test.each([
    ['disk_full', [0], 'not ready'],
    ['io_error', [0], 'not ready'],
    ['io_error', [1], 'excused'],
  ])('after the heal of %s has started the nodes %j', async (kind, restarted, expected) => {
    expect(await kinds([hung], [{ ...CUT, kind, restarted }])).toEqual([expected]);
  });

  test('is a breakdown after a second I/O error whose heal has started it', async () => {
    const second = { ...CUT, kind: 'io_error', healedAt: AT + 2000, restarted: [0] };
    expect(await kinds([hung], [{ ...CUT, kind: 'io_error' }, second])).toEqual(['not ready']);
  });

  test('is excused if an I/O error ended it while it joined', async () => {
    const error = { ...CUT, kind: 'io_error', restarted: [0] };
    expect(await kinds([hung], [{ ...JOINS, healedAt: AT }, error])).toEqual(['excused']);
    expect(await kinds([hung], [{ ...JOINS, healedAt: AT - 1500 }, error])).toEqual(['not ready']);
  });

  test.each([{ kind: 'disk_full' }, { isPermanent: true }, { error: 'could not be healed: no nft' }])(
    'is excused by %j',
    async (fault) => {
      expect(await kinds([hung], [{ ...CUT, ...fault }])).toEqual(['excused']);
    },
  );
});

describe('a container', () => {
  const container = { log: NO_PEERS, more: { label: 'store', isSupervised: true } };
  const exit = { name: 'store', target: 'store', at: AT, how: 'exited with code 1', cause: NO_PEERS, count: 1 };

  test('is called by its service, also for a crash after an excused end', () => {
    const exits = () => [{ ...exit, laterCrashes: [{ at: AT + 1, how: exit.how, cause: PANIC }] }];
    const given = { members: [node(0, container)], exits, faults: [CUT as FaultRecord], mayExit: () => false };
    expect(breakdownsAmongExits(given)).toMatchObject([
      { name: 'node 0', text: `store stopped unexpectedly (it exited with code 1): ${PANIC}` },
    ]);
  });

  test.each([
    [4, 5, ['no start']],
    [1, 2, []],
    [5, 5, []],
  ])('that may exit, with %i ends before the heals and %i in all: %j', async (before, count, expected) => {
    let ends = before;
    const exits = () => [{ ...exit, count: ends }];
    const found = kinds([container], [CUT], { exits, mayExit: () => true });
    ends = count;
    expect(await found).toEqual(expected);
  });

  test('that may exit is watched for as long as its supervisor pauses', async () => {
    let count = 1;
    setTimeout(() => (count = 4), 300);
    const exits = () => [{ ...exit, count }];
    const pod = { ...container, more: { ...container.more, restartPauseMsMax: 60_000 } };
    expect(await kinds([pod], [CUT], { exits, mayExit: () => true })).toEqual(['no start']);
  });

  test.each([
    [1, 'excused'],
    [132, 'crash'],
    [133, 'crash'],
    [135, 'crash'],
    [136, 'crash'],
    [137, 'excused'],
  ])('that lacks its peers and exits with code %i: %s', async (code, kind) => {
    const exits = () => [{ ...exit, how: `exited with code ${code}` }];
    expect(await kinds([container], [CUT], { exits })).toEqual([kind]);
  });
});
