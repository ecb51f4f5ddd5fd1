import { type BinaryReader, type BinaryWriter, MalformedError } from '../../../kit/binary.ts';
import type { Certificate, Height, Id, Message, NodeIndex, Report, Statement, Vertex } from '../core/types.ts';
import {
  BALLOT_BYTES_MIN,
  CERTIFICATE_BYTES_MIN,
  decoder,
  encoder,
  REPORT_BYTES_MIN,
  readArray,
  readBallot,
  readCertificate,
  readId,
  readIds,
  readNodes,
  readReport,
  readStatement,
  readType,
  readVertex,
  VERTEX_BYTES_MIN,
  writeBallot,
  writeCertificate,
  writeReport,
  writeStatement,
  writeVertex,
} from './codec.ts';
import { ID_BYTES, writeId, writeIds, writeNodes } from './contents.ts';

/**
 * What processes send each other, on behalf of the nodes that they host. Nothing here is proven by being readable: signatures are to be
 * verified, node numbers to be compared with those that exist, and `from` with the process that sent it.
 */
export type Envelope =
  /** `to` null: everybody. */
  | { readonly type: 'statement'; readonly statement: Statement; readonly to: readonly NodeIndex[] | null }
  | {
      readonly type: 'messages';
      /** Each of these sends the message. */
      readonly from: readonly NodeIndex[];
      readonly to: readonly NodeIndex[];
      readonly message: Message;
    }
  /** Vertices and reports that are missing. The answer may have only some of them. */
  | { readonly type: 'want'; readonly ids: readonly Id[] }
  | { readonly type: 'found'; readonly vertices: readonly Vertex[]; readonly reports: readonly Report[] }
  /** From this height on. */
  | { readonly type: 'wantCertificates'; readonly height: Height }
  | { readonly type: 'certificates'; readonly certificates: readonly Certificate[] };

/** The place of a type is its tag. */
const TYPES: readonly Envelope['type'][] = [
  'statement',
  'messages',
  'want',
  'found',
  'wantCertificates',
  'certificates',
];
const MESSAGE_TYPES: readonly Message['type'][] = ['query', 'votes', 'progress', 'ballots'];

/** In a question to a node, which looks at each of them; the core asks about 128. */
const VERTICES_ASKED_MAX = 512;

export const encodeEnvelope = encoder(writeEnvelope, 512);
export const decodeEnvelope = decoder(readEnvelope);

function writeEnvelope(w: BinaryWriter, envelope: Envelope): void {
  w.u8(TYPES.indexOf(envelope.type));
  switch (envelope.type) {
    case 'statement':
      w.flag(envelope.to !== null);
      if (envelope.to !== null) writeNodes(w, envelope.to);
      writeStatement(w, envelope.statement);
      break;
    case 'messages':
      writeNodes(w, envelope.from);
      writeNodes(w, envelope.to);
      writeMessage(w, envelope.message);
      break;
    case 'want':
      writeIds(w, envelope.ids);
      break;
    case 'found':
      writeArray(w, envelope.vertices, writeVertex);
      writeArray(w, envelope.reports, writeReport);
      break;
    case 'wantCertificates':
      w.varint(envelope.height);
      break;
    case 'certificates':
      writeArray(w, envelope.certificates, writeCertificate);
      break;
  }
}

function readEnvelope(r: BinaryReader): Envelope {
  const type = readType(r, TYPES, 'envelope');
  switch (type) {
    case 'statement': {
      const to = r.flag() ? readNodes(r) : null;
      return { type, to, statement: readStatement(r) };
    }
    case 'messages':
      return { type, from: readNodes(r), to: readNodes(r), message: readMessage(r) };
    case 'want':
      return { type, ids: readIds(r) };
    case 'found':
      return {
        type,
        vertices: readArray(r, VERTEX_BYTES_MIN, readVertex),
        reports: readArray(r, REPORT_BYTES_MIN, readReport),
      };
    case 'wantCertificates':
      return { type, height: r.varint() };
    case 'certificates':
      return { type, certificates: readArray(r, CERTIFICATE_BYTES_MIN, readCertificate) };
  }
}

function writeMessage(w: BinaryWriter, message: Message): void {
  w.u8(MESSAGE_TYPES.indexOf(message.type));
  switch (message.type) {
    case 'query':
      w.varint(message.poll);
      writeIds(w, message.vertices);
      break;
    case 'votes':
      w.varint(message.poll);
      w.varint(message.preferred.length);
      // Bit 31 makes a number negative.
      for (const bits of message.preferred) w.varint(bits >>> 0);
      break;
    case 'progress':
      w.varint(message.height);
      w.varint(message.view);
      w.flag(message.last !== '');
      if (message.last !== '') writeId(w, message.last);
      break;
    case 'ballots':
      writeArray(w, message.ballots, writeBallot);
      break;
  }
}

function readMessage(r: BinaryReader): Message {
  const type = readType(r, MESSAGE_TYPES, 'message');
  switch (type) {
    case 'query':
      return { type, poll: r.varint(), vertices: readArray(r, ID_BYTES, readId, { max: VERTICES_ASKED_MAX }) };
    case 'votes':
      return { type, poll: r.varint(), preferred: readArray(r, 1, readBits, { max: VERTICES_ASKED_MAX }) };
    case 'progress':
      return { type, height: r.varint(), view: r.varint(), last: r.flag() ? readId(r) : '' };
    case 'ballots':
      return { type, ballots: readArray(r, BALLOT_BYTES_MIN, readBallot) };
  }
}

/** @returns signed, as the bitwise operators of the core give and take them */
function readBits(r: BinaryReader): number {
  const bits = r.varint();
  if (bits > 0xffff_ffff) throw new MalformedError(`${bits} has more bits than a vertex has transactions`);
  return bits | 0;
}

function writeArray<T>(w: BinaryWriter, items: readonly T[], write: (w: BinaryWriter, item: T) => void): void {
  w.varint(items.length);
  for (const item of items) write(w, item);
}
