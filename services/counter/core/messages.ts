/**
 * The messages that nodes exchange through the stream, and their encoding: version, kind, fields, checksum. Numbers are
 * LEB128.
 */
import { BinaryReader, BinaryWriter, MalformedError } from '../../../basics/binary.ts';
import { hash64 } from '../../../basics/hash.ts';
import type { KeyWords } from './key_table.ts';
import type { Count } from './totals.ts';

/** Version of the format of messages and snapshots. A node refuses a greater version, which it cannot interpret. */
const FORMAT_VERSION = 1;

/**
 * A node begins a new life. The sequence of this message becomes its actor id, and its previous actor is folded into
 * the base.
 */
export interface Join {
  readonly kind: 'join';
  readonly node: number;
  /** Id of the process. Two processes with copies of one directory have two. */
  readonly life: string;
}

/**
 * Begins the `life` of a process whose journaled operations count even if another request has their key. Releases before 0.6.0
 * took those back, and their messages must give the same state whenever they are read again.
 */
export const KEEPS_ACKNOWLEDGED = 'keeps:';

/** Place of an operation in a node's journal. */
export interface JournalPlace {
  /** A new id each time that a journal is opened, so that copies of one directory are two journals. */
  readonly id: string;
  /** From 1. */
  readonly number: number;
}

/** The totals of an actor that have changed since its last delta. A lost delta is made up for by the next one. */
export interface Delta {
  readonly kind: 'delta';
  readonly node: number;
  readonly actor: number;
  /** Grows from delta to delta of the actor, not always by 1. */
  readonly batch: number;
  /** The last operation of a journal that this delta includes; null when its operations are in none. */
  readonly journal: JournalPlace | null;
  readonly changes: readonly Change[];
  readonly keyed: readonly KeyedOperation[];
}

/** All that an actor has added to a counter, and all that it has subtracted. */
export interface Change {
  readonly name: string;
  readonly added: Count;
  readonly subtracted: Count;
}

/** An operation that must not count if its key was seen before. */
export interface KeyedOperation {
  readonly key: KeyWords;
  /** Index in `changes` of its counter. */
  readonly change: number;
  /** Negative for a decrement. */
  readonly amount: number;
}

/** An actor is gone for good: it is folded into the base, and a later delta of it is refused. */
export interface Retire {
  readonly kind: 'retire';
  readonly node: number;
  readonly actor: number;
}

export type Message = Join | Delta | Retire;

/** Bytes of a version that this node does not know. */
export class NewerFormatError extends Error {
  override name = 'NewerFormatError';
  readonly code = 'NEWER_FORMAT';
  constructor(version: number) {
    super(`written in format ${version}, but this node reads ${FORMAT_VERSION}: upgrade this node`);
  }
}

const KINDS = ['join', 'delta', 'retire'] as const;
const CHECKSUM_BYTES = 4;

export function encodeMessage(message: Message): Uint8Array {
  const writer = beginFormat();
  writer.u8(KINDS.indexOf(message.kind));
  writer.varint(message.node);
  if (message.kind === 'join') writer.text(message.life);
  else writer.varint(message.actor);
  if (message.kind === 'delta') writeDelta(writer, message);
  return endFormat(writer);
}

/** @throws MalformedError for damaged bytes, NewerFormatError for a later version */
export function decodeMessage(bytes: Uint8Array): Message {
  const reader = openFormat(bytes);
  const kind = KINDS[reader.u8()];
  const node = reader.varint();
  if (kind === undefined) throw new MalformedError('unknown message kind');
  const message = readMessage(reader, kind, node);
  reader.end();
  return message;
}

function readMessage(reader: BinaryReader, kind: Message['kind'], node: number): Message {
  if (kind === 'join') return { kind, node, life: reader.text() };
  const actor = reader.varint();
  return kind === 'retire' ? { kind, node, actor } : { kind, node, actor, ...readDelta(reader) };
}

function writeDelta(writer: BinaryWriter, { batch, journal, changes, keyed }: Delta): void {
  writer.varint(batch);
  writer.text(journal?.id ?? '');
  writer.varint(journal?.number ?? 0);
  writer.varint(changes.length);
  for (const { name, added, subtracted } of changes) {
    writer.text(name);
    writeCount(writer, added);
    writeCount(writer, subtracted);
  }
  writer.varint(keyed.length);
  for (const { key, change, amount } of keyed) {
    for (const word of key) writer.u32(word);
    writer.varint(change);
    writer.flag(amount < 0);
    writer.varint(Math.abs(amount));
  }
}

function readDelta(reader: BinaryReader): Pick<Delta, 'batch' | 'journal' | 'changes' | 'keyed'> {
  const batch = reader.varint();
  const place: JournalPlace = { id: reader.text(), number: reader.varint() };
  const journal = place.id === '' ? null : place;
  const changes = listOf(reader.count(5), () => ({
    name: reader.text(),
    added: readCount(reader),
    subtracted: readCount(reader),
  }));
  const keyed = listOf(reader.count(19), () => {
    const key = readKey(reader);
    const change = reader.varint();
    if (change >= changes.length) throw new MalformedError(`an operation on change ${change} of ${changes.length}`);
    const isNegative = reader.flag();
    const amount = reader.varint();
    return { key, change, amount: isNegative ? -amount : amount };
  });
  return { batch, journal, changes, keyed };
}

/** `Array.from` with a length takes as long as decoding the rest of a small delta. */
function listOf<T>(length: number, read: () => T): T[] {
  const items: T[] = [];
  while (items.length < length) items.push(read());
  return items;
}

export function readKey(reader: BinaryReader): KeyWords {
  return [reader.u32(), reader.u32(), reader.u32(), reader.u32()];
}

export function writeCount(writer: BinaryWriter, { high, low }: Count): void {
  writer.varint(high);
  writer.varint(low);
}

export function readCount(reader: BinaryReader): Count {
  return { high: reader.varint(), low: reader.varint() };
}

export function beginFormat(capacity = 256): BinaryWriter {
  const writer = new BinaryWriter(capacity);
  writer.u8(FORMAT_VERSION);
  return writer;
}

/** The bytes with their checksum. */
export function endFormat(writer: BinaryWriter): Uint8Array {
  writer.u32(hash64(writer.view()).lo);
  return writer.view();
}

/** Stands behind the version. @throws MalformedError when the checksum is wrong, NewerFormatError */
export function openFormat(bytes: Uint8Array): BinaryReader {
  const end = bytes.length - CHECKSUM_BYTES;
  if (end < 1) throw new MalformedError(`${bytes.length} bytes are too few`);
  const content = bytes.subarray(0, end);
  // The version comes first: a later one may have another checksum.
  if (content[0]! > FORMAT_VERSION) throw new NewerFormatError(content[0]!);
  if (new BinaryReader(bytes, end).u32() !== hash64(content).lo) throw new MalformedError('the checksum is wrong');
  const reader = new BinaryReader(content);
  reader.u8();
  return reader;
}
