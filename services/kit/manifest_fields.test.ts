import { expect, test } from '@jest/globals';
import { commonFields } from './manifest_fields.ts';

test.each([
  ['services/kv/app.ts', true],
  ['services/kit/http.ts', true],
  ['api/system.ts', true],
  ['basics/prng.ts', true],
  ['kit/http.ts', true],
  ['package-lock.json', true],
  ['services/kv/commands/verify.ts', false],
  ['services/kv/model/cost.ts', false],
  ['services/graph/app.ts', false],
  ['services/kv/app.test.ts', false],
  ['services/kv/README.md', false],
])('%s reaches kv: %s', (path, reaches) => {
  expect(commonFields('kv').isAffectedBy(path)).toBe(reaches);
});

test("a run may reach the user's own collector, and nothing else", () => {
  const allowed = (url: string) => commonFields('kv', { OTEL_EXPORTER_OTLP_ENDPOINT: url }).allow;
  expect(allowed('https://user:key@otel.example.com:4318/otlp')).toEqual(['otel.example.com:4318']);
  expect(allowed('http://otel.monitoring.svc.:4318')).toEqual(['otel.monitoring.svc:4318']);
  expect(allowed('not a URL')).toBeUndefined();
  expect(commonFields('kv', {}).allow).toBeUndefined();
});
