import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { storedSecret } from '../../members/stored_secret.ts';
import { COMPOSE_SECRET } from '../../model/secret.ts';
import type { OwnCopy } from './own_copy.ts';
import { withSecret } from './secret.ts';

const directory = mkdtempSync(join(tmpdir(), 'gameday-secret-'));
afterAll(() => rmSync(directory, { recursive: true }));

const { placeholder } = COMPOSE_SECRET;
const copyWith = (api: object) => ({ name: 'copy', services: { api } }) as unknown as OwnCopy;

test("a service's variables get the secret that `connect` gets", () => {
  const { services } = withSecret(copyWith({ environment: { URL: `redis://:${placeholder}@db` } }), directory);
  expect(services.api!.environment).toEqual({ URL: `redis://:${storedSecret(directory)}@db` });
});

test('a command with the secret is refused', () => {
  expect(() => withSecret(copyWith({ command: ['--password', placeholder] }), directory)).toThrow(
    'the service api has GAMEDAY_RUN_SECRET outside its `environment`',
  );
});
