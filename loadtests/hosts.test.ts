import { expect, test } from '@jest/globals';
import { mergeHosts } from './hosts.ts';

const OF_RUN = { '*:8080': '127.0.0.1:20000', '127.0.0.1:443': '127.0.0.1:20001' };
const merged = (target: string) => mergeHosts({ 'Shop.test': target }, OF_RUN, ['192.0.2.7', '2001:db8::7']);

test.each(['127.0.0.2', '0.0.0.0', '[::]', '[::1]', '[::ffff:127.0.0.1]', '192.0.2.7', '[2001:DB8::7]', 'name', ''])(
  'a published port at "%s" is replaced by that of the copy',
  (host) => expect(merged(`${host}:8080`)).toEqual({ ...OF_RUN, 'shop.test': '127.0.0.1:20000' }),
);

test.each(['192.0.2.8:8080', '[2001:db8::8]:8080', '192.0.2.8', '127.0.0.1:9000'])('%s stays', (target) =>
  expect(merged(target)).toEqual({ ...OF_RUN, 'shop.test': target }),
);

test.each(['127.0.0.1', '::1', '127.0.0.1:0'])('a name for %s gets the ports that have no pattern', (target) =>
  expect(merged(target)).toEqual({ ...OF_RUN, 'shop.test': target, 'shop.test:443': '127.0.0.1:20001' }),
);
