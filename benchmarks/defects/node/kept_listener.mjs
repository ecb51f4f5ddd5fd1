/**
 * An api that adds a listener to its Redis client in each request. The listener keeps the request's page alive.
 * The twin's memory rises just as fast until the cache of pages is full, after a minute.
 */
import Redis from 'ioredis';
import { LRUCache } from 'lru-cache';
import { serve } from './serve.mjs';

const redis = new Redis({ host: 'redis' }).on('error', (error) => console.error(`ERROR ${error.message}`));
const pages = new LRUCache({ max: 600 });

async function render(id) {
  const page = Buffer.alloc(80_000, ' ');
  const onError = () => page.write('The price may be out of date.', 100);
  redis.on('error', onError);
  try {
    page.write(`Product ${id} costs ${await redis.get(`price:${id}`)}.`);
  } finally {
    if (process.env.FIXED) redis.off('error', onError);
  }
  pages.set(id, page);
  return page;
}

serve({
  products: (id) => pages.get(id) ?? render(id),
  orders: async (product) => `${await redis.lpush('orders', product)}`,
});
