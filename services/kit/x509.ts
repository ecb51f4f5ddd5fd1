/**
 * Writes the X.509 certificates (RFC 5280) of a cluster: its authority's and its nodes'. Node's `crypto` reads
 * certificates but cannot write them, and a general library for that is a fifth of the start of a node.
 */
import { type KeyObject, randomBytes, sign, type X509Certificate } from 'node:crypto';
import {
  type AsnType,
  BitString,
  Constructed,
  Boolean as Flag,
  fromBER,
  GeneralizedTime,
  Integer,
  ObjectIdentifier,
  OctetString,
  Primitive,
  PrintableString,
  Sequence,
  Set as SetOf,
  UTCTime,
} from 'asn1js';

export interface CertificateRequest {
  /** Letters, digits, spaces and hyphens. */
  readonly commonName: string;
  /** The one alternative name. */
  readonly uri: string;
  readonly publicKey: KeyObject;
  readonly notBefore: Date;
  readonly notAfter: Date;
  /** The authority that issues a certificate for both sides of TLS. Without it, the certificate is an authority's own. */
  readonly issuer?: X509Certificate;
  /** The private key of the issuer, or of the new authority: P-256 or ML-DSA-65. */
  readonly signingKey: KeyObject;
}

const OID = {
  commonName: '2.5.4.3',
  keyUsage: '2.5.29.15',
  alternativeNames: '2.5.29.17',
  basicConstraints: '2.5.29.19',
  extendedKeyUsage: '2.5.29.37',
  serverAuth: '1.3.6.1.5.5.7.3.1',
  clientAuth: '1.3.6.1.5.5.7.3.2',
  ecdsaWithSha256: '1.2.840.10045.4.3.2',
  mlDsa65: '2.16.840.1.101.3.4.3.18',
};
const CONTEXT_CLASS = 3;
const TAG = { version: 0, extensions: 3, uri: 6 };
/** The bits of `KeyUsage`, §4.2.1.3. */
const USAGE = { digitalSignature: 0, keyCertSign: 5 };
const VERSION_3 = 2;
/** The place of `subject` in a `TBSCertificate` of version 3. */
const SUBJECT_PLACE = 5;

/** @returns the certificate in DER */
export function writeCertificate(request: CertificateRequest): Buffer {
  const { commonName, publicKey, notBefore, notAfter, issuer, signingKey } = request;
  const isEcdsa = signingKey.asymmetricKeyType === 'ec';
  const algorithm = sequence(oid(isEcdsa ? OID.ecdsaWithSha256 : OID.mlDsa65));
  const subject = nameOf(commonName);
  const body = sequence(
    tagged(TAG.version, new Integer({ value: VERSION_3 })),
    serialNumber(),
    algorithm,
    issuer === undefined ? subject : subjectOf(issuer),
    sequence(timeOf(notBefore), timeOf(notAfter)),
    subject,
    fromBER(publicKey.export({ type: 'spki', format: 'der' })).result,
    tagged(TAG.extensions, sequence(...extensionsOf(request))),
  );
  const signature = sign(isEcdsa ? 'sha256' : null, Buffer.from(body.toBER()), signingKey);
  return Buffer.from(sequence(body, algorithm, new BitString({ valueHex: signature })).toBER());
}

function extensionsOf({ uri, issuer }: CertificateRequest): AsnType[] {
  const idBlock = { tagClass: CONTEXT_CLASS, tagNumber: TAG.uri };
  const name = extension(OID.alternativeNames, sequence(new Primitive({ idBlock, valueHex: Buffer.from(uri) })));
  if (issuer === undefined) {
    // An authority, with no other authority below it.
    const constraints = sequence(new Flag({ value: true }), new Integer({ value: 0 }));
    return [critical(OID.basicConstraints, constraints), critical(OID.keyUsage, bit(USAGE.keyCertSign)), name];
  }
  return [
    critical(OID.basicConstraints, sequence()),
    critical(OID.keyUsage, bit(USAGE.digitalSignature)),
    extension(OID.extendedKeyUsage, sequence(oid(OID.serverAuth), oid(OID.clientAuth))),
    name,
  ];
}

function extension(id: string, value: AsnType): Sequence {
  return sequence(oid(id), new OctetString({ valueHex: value.toBER() }));
}

function critical(id: string, value: AsnType): Sequence {
  return sequence(oid(id), new Flag({ value: true }), new OctetString({ valueHex: value.toBER() }));
}

/** A bit string that ends with its only set bit, which is among the first eight. */
function bit(place: number): BitString {
  return new BitString({ valueHex: Uint8Array.of(0x80 >> place), unusedBits: 7 - place });
}

/** 16 bytes. The first two bits make the number positive, without a leading zero. */
function serialNumber(): Integer {
  const bytes = randomBytes(16);
  bytes[0] = 0x40 | (bytes[0]! & 0x3f);
  return new Integer({ valueHex: bytes });
}

function nameOf(commonName: string): Sequence {
  return sequence(new SetOf({ value: [sequence(oid(OID.commonName), new PrintableString({ value: commonName }))] }));
}

function subjectOf({ raw }: X509Certificate): AsnType {
  const [body] = (fromBER(raw).result as Sequence).valueBlock.value;
  return (body as Sequence).valueBlock.value[SUBJECT_PLACE]!;
}

/** In whole seconds, and with two digits for a year before 2050 (§4.1.2.5). */
function timeOf(time: Date): AsnType {
  const valueDate = new Date(Math.floor(time.getTime() / 1000) * 1000);
  return time.getUTCFullYear() < 2050 ? new UTCTime({ valueDate }) : new GeneralizedTime({ valueDate });
}

function tagged(tagNumber: number, value: AsnType): Constructed {
  return new Constructed({ idBlock: { tagClass: CONTEXT_CLASS, tagNumber }, value: [value] });
}

function sequence(...value: AsnType[]): Sequence {
  return new Sequence({ value });
}

function oid(value: string): ObjectIdentifier {
  return new ObjectIdentifier({ value });
}
