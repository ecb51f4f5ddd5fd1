import { createPrivateKey, generateKeyPairSync, X509Certificate } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { deriveAuthority, obtainCertificates, peerIdentity } from './certificates.ts';
import { writeCertificate } from './x509.ts';

const folder = mkdtempSync(join(tmpdir(), 'gameday-certificates-'));
afterAll(() => rmSync(folder, { recursive: true }));

test.each(['P-256', 'ML-DSA-65'] as const)(
  'nodes with one secret trust each other, and no others: %s',
  async (algorithm) => {
    const [one, ...others] = await Promise.all(
      ['secret', 'secret', 'another'].map(async (secret, node) => {
        const directory = join(folder, `${algorithm}-${node}`);
        await deriveAuthority(directory, secret, algorithm);
        return obtainCertificates(directory, node, algorithm);
      }),
    );
    const trusts = ({ authority }: { authority: string }) =>
      new X509Certificate(one!.certificate).verify(new X509Certificate(authority).publicKey);
    expect(others.map(trusts)).toEqual([true, false]);
    expect(others.map(({ clusterId }) => clusterId === one!.clusterId)).toEqual([true, false]);
  },
);

test('an authority may only sign certificates, and a node may only be a side of TLS', async () => {
  const issued = await obtainCertificates(join(folder, 'usage'), 3);
  const [authority, node] = [new X509Certificate(issued.authority), new X509Certificate(issued.certificate)];
  expect([authority.ca, node.ca, node.checkIssued(authority)]).toEqual([true, false, true]);
  expect(node.keyUsage).toEqual(['1.3.6.1.5.5.7.3.1', '1.3.6.1.5.5.7.3.2']);
  expect(node.checkPrivateKey(createPrivateKey(issued.key))).toBe(true);
  expect(peerIdentity(node.subjectAltName)).toEqual({ clusterId: issued.clusterId, nodeId: 3 });
});

test('an authority of another algorithm is refused', async () => {
  await obtainCertificates(join(folder, 'other'), 0);
  await expect(obtainCertificates(join(folder, 'other'), 0, 'ML-DSA-65')).rejects.toThrow('is not one of ML-DSA-65');
});

test('times before and from 2050 on, which are written differently, are read back', () => {
  const { publicKey, privateKey: signingKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const times = { notBefore: new Date('2049-12-31T23:59:59.5Z'), notAfter: new Date('2050-01-01T00:00:00.5Z') };
  const request = { commonName: 'a', uri: 'gameday://a', publicKey, signingKey, ...times };
  const { validFrom, validTo } = new X509Certificate(writeCertificate(request));
  expect([validFrom, validTo]).toEqual(['Dec 31 23:59:59 2049 GMT', 'Jan  1 00:00:00 2050 GMT']);
});
