import { expect, test } from '@jest/globals';
import { nearest } from './suggestion.ts';

test('nearest suggests what is near and nothing else', () => {
  expect(nearest('prot', ['port', 'host'])).toBe('port');
  expect(nearest('something', ['port', 'host'])).toBeUndefined();
  expect(nearest('port', [])).toBeUndefined();
});
