import { describe, expect, test } from '@jest/globals';
import { encodeCommand } from '../../services/kv/core/store/command.ts';
import { type KVEntry, KvStore } from '../../services/kv/core/store/store.ts';
import { idOf } from './messages.ts';
import { Reference, type RequestRecord } from './reference.ts';

const id = idOf(1);

/** A reference beside one store, in which writes to one register are committed one after the other. */
function history() {
  const reference = new Reference();
  const store = new KvStore();
  const written = new Map<string, KVEntry>();
  let index = 0;
  let attempts = 0;
  const commit = (request: RequestRecord, value: string, requestId = `r${++attempts}`) => {
    reference.attempted(requestId, request);
    const key = request.idempotencyKey === undefined ? {} : { idempotencyKey: request.idempotencyKey };
    const type = store.get(id) === undefined ? ('create' as const) : ('update' as const);
    const data = encodeCommand({ type, id, key: 'k', value, requestId, timestampMs: 0, sourceNode: 1, ...key });
    index += 1;
    reference.committed({ index, term: 1, kind: 'command', data });
    const result = store.apply(index, data);
    reference.applied(1, index, result);
    written.set(value, result.entry!);
    return result;
  };
  const write = (value: string) => {
    const request = reference.begin(`write ${value}`, undefined);
    reference.writeAnswered(request, commit(request, value));
  };
  const entry = (value: string) => written.get(value) ?? { ...store.get(id)!, value };
  return { reference, store, commit, write, entry, read: () => reference.begin('read', undefined) };
}

describe('reads', () => {
  test('may give what was so at any time since they began, and nothing older', () => {
    const { reference, write, entry, read } = history();
    write('a');
    const early = read();
    write('b');
    reference.readAnswered(early, id, entry('a'));
    const late = read();
    expect(() => reference.readAnswered(late, id, entry('a'))).toThrow(
      'read returned a, but it began after entry 2 was acknowledged, and the value was b from entry 2 on',
    );
  });

  test('may not go back behind what another read has seen', () => {
    const { reference, commit, write, entry, read } = history();
    write('a');
    commit(reference.begin('write b, not answered', undefined), 'b');
    reference.readAnswered(read(), id, entry('a'));
    reference.readAnswered(read(), id, entry('b'));
    expect(() => reference.readAnswered(read(), id, entry('a'))).toThrow('read returned a');
  });

  test('may not invent a value, nor miss an entry', () => {
    const { reference, write, entry, read } = history();
    reference.readAnswered(read(), id, undefined);
    write('a');
    expect(() => reference.readAnswered(read(), id, entry('x'))).toThrow('read returned x');
    expect(() => reference.readAnswered(read(), id, undefined)).toThrow('read returned null');
  });
});

describe('writes', () => {
  test('that are acknowledged were committed, after everything that was answered before they began', () => {
    const { reference, commit, write, store } = history();
    const lost = reference.begin('write lost', undefined);
    write('a');
    const result = commit(reference.begin('write b', undefined), 'b');
    expect(() => reference.writeAnswered(lost, result)).toThrow('acknowledged, but never committed');
    expect(store.get(id)?.value).toBe('b');
    const early = reference.begin('write early', undefined);
    commit(early, 'c');
    write('d');
    expect(() => reference.writeAnswered({ ...early, after: 4 }, result)).toThrow();
  });

  test('take effect once: a second time without a key, or after a definite refusal, is found', () => {
    const { reference, commit } = history();
    const request = reference.begin('write a', undefined);
    commit(request, 'a', 'same');
    const again = encodeCommand({ type: 'delete', id, requestId: 'same', timestampMs: 0, sourceNode: 1 });
    expect(() => reference.committed({ index: 2, term: 1, kind: 'command', data: again })).toThrow('and again at 2');
    expect(() => reference.refused('same')).toThrow('refused, but committed at 1');
    reference.attempted('refused', request);
    reference.refused('refused');
    expect(() => commitOf(reference, 'refused')).toThrow('but was refused');
    expect(() => commitOf(reference, 'nobody')).toThrow('a command that no client sent');
  });

  test('with a key give the first result again, and a node that applies them again is found', () => {
    const { reference, commit } = history();
    const request = reference.begin('write a', 'key');
    const first = commit(request, 'a');
    expect(commit(reference.begin('write b', undefined), 'b').outcome).toBe('updated');
    reference.attempted('repeat', request);
    const data = encodeCommand({
      type: 'create',
      id,
      key: 'k',
      value: 'a',
      requestId: 'repeat',
      idempotencyKey: 'key',
      timestampMs: 0,
      sourceNode: 1,
    } as const);
    reference.committed({ index: 3, term: 1, kind: 'command', data });
    const repeated = { ...first, requestId: 'repeat' };
    expect(() => reference.applied(1, 3, { ...repeated, replayed: false })).toThrow('applies again write a at 3');
    reference.applied(1, 3, { ...repeated, replayed: true });
    reference.writeAnswered(request, { ...repeated, replayed: true });
  });
});

test('nodes whose states differ at one index are found', () => {
  const { reference } = history();
  reference.hash(1, 5, 'aa');
  reference.hash(2, 6, 'bb');
  reference.hash(2, 5, 'aa');
  expect(() => reference.hash(3, 6, 'aa')).toThrow('node 3 has state aa after 6, others have bb');
});

function commitOf(reference: Reference, requestId: string): void {
  const data = encodeCommand({ type: 'delete', id, requestId, timestampMs: 0, sourceNode: 1 });
  reference.committed({ index: 2, term: 1, kind: 'command', data });
}
