import { check, group } from 'k6';
import { get } from 'k6/http';
import { base, paced } from './shop.js';

export const options = { scenarios: { browse: paced(10) } };

export default function () {
  group('items', () => {
    check(get(`${base.replace('127.0.0.1', 'localhost')}/items/${__ITER}`, { tags: { name: 'item' } }), {
      'it answers': () => true,
      'status is 200': ({ status }) => status === 200,
      'it is fine': ({ body }) => body === 'fine',
    });
  });
}
