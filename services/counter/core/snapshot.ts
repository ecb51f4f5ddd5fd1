/** The whole state of a replica at one sequence, as bytes. */
import { MalformedError } from '../../../basics/binary.ts';
import { beginFormat, endFormat, openFormat, readCount, readKey, writeCount } from './messages.ts';
import { PnCounter } from './pn_counter.ts';
import { BASE, type Member, Replica } from './replica.ts';

export function encodeSnapshot(replica: Replica): Uint8Array {
  const writer = beginFormat(1024 * 1024);
  writer.varint(replica.sequence);
  writer.varint(replica.members.size);
  /** Indices in the order in which the counters' parts follow. */
  const actors = [BASE];
  for (const [node, { life, actor, index, batch, last }] of replica.members) {
    writer.varint(node);
    writer.text(life);
    for (const field of [actor, batch, last]) writer.varint(field);
    writer.flag(index !== undefined);
    if (index !== undefined) actors.push(index);
  }
  writer.varint(replica.journals.size);
  for (const [id, last] of replica.journals) {
    writer.text(id);
    writer.varint(last);
  }
  writer.varint(replica.counters.size);
  for (const [name, counter] of replica.counters) {
    writer.text(name);
    for (const actor of actors) for (const sign of [1, -1] as const) writeCount(writer, counter.at(actor, sign));
  }
  writer.varint(replica.keys.size);
  for (const key of replica.keys.keys()) for (const word of key) writer.u32(word);
  return endFormat(writer);
}

/** @throws MalformedError for damaged bytes, NewerFormatError for a later version */
export function decodeSnapshot(bytes: Uint8Array, keysMax?: number): Replica {
  const reader = openFormat(bytes);
  const replica = new Replica(keysMax);
  const sequence = reader.varint();
  let actors = BASE + 1;
  const members = Array.from({ length: reader.count(7) }, (): [number, Member] => {
    const node = reader.varint();
    const life = reader.text();
    const actor = reader.varint();
    const batch = reader.varint();
    const last = reader.varint();
    return [node, { life, actor, batch, last, index: reader.flag() ? actors++ : undefined }];
  });
  const journals = Array.from({ length: reader.count(2) }, (): [string, number] => [reader.text(), reader.varint()]);
  const counters = Array.from({ length: reader.count(1 + 4 * actors) }, (): [string, PnCounter] => {
    const name = reader.text();
    const counter = new PnCounter();
    for (let actor = 0; actor < actors; actor++)
      for (const sign of [1, -1] as const) counter.join({ actor, sign, count: readCount(reader) });
    return [name, counter];
  });
  replica.restore({ sequence, members, journals, counters });
  for (let left = reader.count(16); left > 0; left--) {
    const key = readKey(reader);
    if (replica.keys.look(key) === 'same') throw new MalformedError('a key appears twice');
    replica.keys.add(key);
  }
  reader.end();
  return replica;
}
