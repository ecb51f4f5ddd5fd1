import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { temporaryTrust, trustForGo } from './trust.ts';

const folder = mkdtempSync(join(tmpdir(), 'trust-'));
afterAll(() => rmSync(folder, { recursive: true }));

const block = (kind: string, body: string) => `-----BEGIN ${kind}-----\n${body}\n-----END ${kind}-----`;
const shell = { SSL_CERT_FILE: join(folder, 'company.pem'), NODE_EXTRA_CA_CERTS: join(folder, 'own.pem') };
writeFileSync(shell.SSL_CERT_FILE, block('CERTIFICATE', 'company'));
writeFileSync(shell.NODE_EXTRA_CA_CERTS, `${block('PRIVATE KEY', 'secret')}\n${block('CERTIFICATE', 'own')}`);

test('Go gets the certificates of both variables, and no key', () => {
  const joined = readFileSync(trustForGo(shell, () => folder).SSL_CERT_FILE!, 'utf8');
  expect(joined).toBe(`${block('CERTIFICATE', 'company')}\n${block('CERTIFICATE', 'own')}\n`);
});

test('a file that is missing does not cost the other', () => {
  const joined = trustForGo({ ...shell, NODE_EXTRA_CA_CERTS: join(folder, 'gone') }, () => folder).SSL_CERT_FILE!;
  expect(readFileSync(joined, 'utf8')).toContain('company');
});

test('a single file is used where it is', () => {
  const { NODE_EXTRA_CA_CERTS } = shell;
  expect(trustForGo({ NODE_EXTRA_CA_CERTS }, () => folder)).toEqual({ SSL_CERT_FILE: NODE_EXTRA_CA_CERTS });
  expect(trustForGo({}, () => folder)).toEqual({});
});

test('a temporary file is removed', () => {
  const trust = temporaryTrust(shell);
  expect(existsSync(trust.variables.SSL_CERT_FILE!)).toBe(true);
  trust[Symbol.dispose]();
  expect(existsSync(trust.variables.SSL_CERT_FILE!)).toBe(false);
});
