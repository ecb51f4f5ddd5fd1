import { expect, test } from '@jest/globals';
import { mask } from '../../../basics/secrets/mask.ts';
import { learnObjects } from './kubernetes.ts';
import { learnManifest } from './system.ts';

test('learns the secrets of Secrets, ConfigMaps and containers', () => {
  const metadata = { name: 'orders' };
  const container = { env: [{ name: 'DB_PASSWORD', value: 'fourth4' }], args: ['--token', 'fifth55'] };
  const pod = { kind: 'Pod', metadata, spec: { containers: [container] } };
  learnObjects([
    { kind: 'Secret', metadata, data: { a: btoa('first11') }, stringData: { b: 'second2', c: 'orders' } },
    { kind: 'ConfigMap', metadata, data: { 'valkey.conf': 'primaryauth third33' } },
    pod,
  ]);
  expect(mask('orders first11 second2 third33 fourth4 fifth55')).toBe(`orders${' XXXXXXX'.repeat(5)}`);
});

test("learns the manifest's Secrets and secret values", () => {
  const kubernetes = {
    secrets: { db: { login: 'sixth666' } },
    set: { 'db.pass': 'seventh7', 'db.password': 80818283 },
  };
  learnManifest('/nowhere/system.ts', { kubernetes });
  expect(mask('sixth666 seventh7 80818283')).not.toMatch(/sixth|seventh|8081/);
});
