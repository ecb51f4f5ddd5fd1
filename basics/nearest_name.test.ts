import { expect, test } from '@jest/globals';
import { nearestName } from './nearest_name.ts';

test('nearestName suggests what is near and nothing else', () => {
  expect(nearestName('prot', ['port', 'host'])).toBe('port');
  expect(nearestName('something', ['port', 'host'])).toBeUndefined();
  expect(nearestName('port', [])).toBeUndefined();
});
