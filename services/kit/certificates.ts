import {
  createECDH,
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  randomUUID,
  X509Certificate,
} from 'node:crypto';
import { mkdir, readFile, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { derive } from './derive.ts';
import { syncDirectory, writeDurably } from './durable_files.ts';
import { type CertificateRequest, writeCertificate } from './x509.ts';

/** The certificates and the key that a node needs for TLS with its peers. */
export interface NodeCertificates {
  /** Comes from the certificate authority: nodes with the same authority belong to the same cluster. */
  readonly clusterId: string;
  /** PEM. */
  readonly authority: string;
  readonly certificate: string;
  /** PEM, PKCS #8; stays in memory. */
  readonly key: string;
}

/** Who a certificate belongs to: the URI `gameday://<cluster id>/node/<node id>` among its alternative names. */
export interface PeerIdentity {
  readonly clusterId: string;
  readonly nodeId: number;
}

/** The algorithm of the keys and signatures of the authority and of all nodes. */
export type CertificateAlgorithm = 'P-256' | 'ML-DSA-65';

const CURVE = 'prime256v1';
const DAY_MS = 86_400_000;
const AUTHORITY_DAYS = 3650;
/** A node's certificate is issued at every start. A node that runs longer than this must be restarted. */
const NODE_DAYS = 825;

/** The authority's files cannot be used; the message says what to do. */
export class CertificateError extends Error {
  override name = 'CertificateError';
  readonly code = 'CERTIFICATE';
}

/**
 * A fresh certificate for this node, signed by the authority in `directory`, which is made if there is none. Nodes that start at the
 * same time agree on one authority: it is prepared under a private name and renamed into place, and a rename cannot replace a directory
 * that holds something.
 * @param directory `<base>/ca`; to run nodes on several machines, copy it to each
 * @throws CertificateError
 */
export async function obtainCertificates(
  directory: string,
  nodeId: number,
  algorithm: CertificateAlgorithm = 'P-256',
): Promise<NodeCertificates> {
  const existing = await loadAuthority(directory, algorithm);
  if (existing === null) await createAuthority(directory, randomUUID(), generateKey(algorithm));
  const authority = existing ?? (await loadAuthority(directory, algorithm));
  if (authority === null)
    throw new CertificateError(`${directory} holds no certificate authority: remove it and start again`);
  return issue(authority, nodeId);
}

/** Makes the authority that follows from a secret, unless there is one: nodes that know the secret trust each other without sharing a file. */
export async function deriveAuthority(
  directory: string,
  secret: string,
  algorithm: CertificateAlgorithm = 'P-256',
): Promise<void> {
  if ((await loadAuthority(directory, algorithm)) !== null) return;
  const clusterId = derive(secret, 'cluster id', 16)
    .toString('hex')
    .replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  await createAuthority(directory, clusterId, keyOf(derive(secret, 'certificate authority'), algorithm));
}

function keyOf(seed: Buffer, algorithm: CertificateAlgorithm): KeyObject {
  if (algorithm === 'ML-DSA-65')
    return createPrivateKey({ key: seed, format: 'raw-seed', asymmetricKeyType: 'ml-dsa-65' });
  const curve = createECDH(CURVE);
  curve.setPrivateKey(seed);
  // A byte for the format, then both coordinates.
  const point = curve.getPublicKey();
  const [d, x, y] = [seed, point.subarray(1, 33), point.subarray(33)].map((part) => part.toString('base64url'));
  return createPrivateKey({ key: { kty: 'EC', crv: 'P-256', d, x, y }, format: 'jwk' });
}

interface Authority {
  readonly algorithm: CertificateAlgorithm;
  readonly clusterId: string;
  readonly certificate: X509Certificate;
  readonly key: KeyObject;
}

async function loadAuthority(directory: string, algorithm: CertificateAlgorithm): Promise<Authority | null> {
  let texts: [string, string];
  try {
    texts = [await readFile(`${directory}/ca.crt`, 'utf8'), await readFile(`${directory}/ca.key`, 'utf8')];
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw error;
  }
  try {
    const certificate = new X509Certificate(texts[0]);
    const key = createPrivateKey(texts[1]);
    if (!isOf(key, algorithm)) throw new Error(`its key is not one of ${algorithm}`);
    const clusterId = /^URI:gameday:\/\/([0-9a-f-]{36})(?:,|$)/.exec(certificate.subjectAltName ?? '')?.[1];
    if (clusterId === undefined) throw new Error('it names no cluster');
    const notAfter = new Date(certificate.validTo);
    if (notAfter.getTime() < Date.now()) throw new Error(`it expired on ${notAfter.toISOString()}`);
    return { algorithm, clusterId, certificate, key };
  } catch (error) {
    throw new CertificateError(
      `the certificate authority in ${directory} cannot be used: ${(error as Error).message}. Copy ca.crt and ca.key from another ` +
        'machine of this cluster; only where there is no data to keep, remove the directory to begin a new cluster',
    );
  }
}

function isOf({ asymmetricKeyType, asymmetricKeyDetails }: KeyObject, algorithm: CertificateAlgorithm): boolean {
  return algorithm === 'P-256' ? asymmetricKeyDetails?.namedCurve === CURVE : asymmetricKeyType === 'ml-dsa-65';
}

async function createAuthority(directory: string, clusterId: string, key: KeyObject): Promise<void> {
  const certificate = pemOf({
    commonName: `gameday cluster ${clusterId}`,
    uri: `gameday://${clusterId}`,
    ...validity(AUTHORITY_DAYS),
    publicKey: createPublicKey(key),
    signingKey: key,
  });
  await placeAuthority(directory, certificate, exportKey(key));
}

async function placeAuthority(directory: string, certificate: string, key: string): Promise<void> {
  const temporary = `${directory}.${process.pid}.${randomUUID()}.tmp`;
  await mkdir(temporary, { recursive: true, mode: 0o700 });
  try {
    await writeDurably(`${temporary}/ca.crt`, certificate, 0o644);
    await writeDurably(`${temporary}/ca.key`, key, 0o600);
    await rename(temporary, directory);
    await syncDirectory(dirname(directory));
  } catch (error) {
    await rm(temporary, { recursive: true, force: true });
    const code = (error as NodeJS.ErrnoException).code;
    // Another node was first: its authority is the one.
    if (code !== 'ENOTEMPTY' && code !== 'EEXIST') throw error;
  }
}

function issue(authority: Authority, nodeId: number): NodeCertificates {
  const { clusterId } = authority;
  const key = generateKey(authority.algorithm);
  const certificate = pemOf({
    commonName: `node ${nodeId}`,
    uri: `gameday://${clusterId}/node/${nodeId}`,
    ...validity(NODE_DAYS),
    publicKey: createPublicKey(key),
    issuer: authority.certificate,
    signingKey: authority.key,
  });
  return { clusterId, authority: authority.certificate.toString(), certificate, key: exportKey(key) };
}

function pemOf(request: CertificateRequest): string {
  return new X509Certificate(writeCertificate(request)).toString();
}

/** @param alternativeNames as Node gives them: `URI:gameday://…, DNS:…` */
export function peerIdentity(alternativeNames: string | undefined): PeerIdentity | null {
  const match = /(?:^|, )URI:gameday:\/\/([0-9a-f-]{36})\/node\/(\d{1,9})(?:,|$)/.exec(alternativeNames ?? '');
  return match === null ? null : { clusterId: match[1]!, nodeId: Number(match[2]) };
}

/** From yesterday, because clocks differ. */
function validity(days: number): { notBefore: Date; notAfter: Date } {
  return { notBefore: new Date(Date.now() - DAY_MS), notAfter: new Date(Date.now() + days * DAY_MS) };
}

function generateKey(algorithm: CertificateAlgorithm): KeyObject {
  const pair =
    algorithm === 'P-256' ? generateKeyPairSync('ec', { namedCurve: CURVE }) : generateKeyPairSync('ml-dsa-65');
  return pair.privateKey;
}

function exportKey(key: KeyObject): string {
  return key.export({ type: 'pkcs8', format: 'pem' }).toString();
}
