import { expect, test } from '@jest/globals';
import { obtain } from '../../tools/obtain.ts';

test('an integration test cannot use a program that `npm test` does not obtain', async () => {
  await expect(obtain(['toxiproxy-server'])).rejects.toThrow('only-a-long-test-can-use');
});
