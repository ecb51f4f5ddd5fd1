/** The sound api in front of each worker. `QUEUE` says how an order reaches the worker. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@nats-io/transport-node';
import Redis from 'ioredis';
import pg from 'pg';
import { serve } from './serve.mjs';

const logError = (error) => console.error(`ERROR ${error.message}`);

async function onPostgres() {
  const pool = new pg.Pool({ host: 'postgres', user: 'postgres', query_timeout: 2000, connectionTimeoutMillis: 2000 });
  pool.on('error', logError);
  while (!(await pool.query('SELECT 1').catch(logError))) await sleep(500);
  const ask = async (query, id) => JSON.stringify((await pool.query(query, [id])).rows);
  return {
    products: (id) => ask('SELECT * FROM products WHERE id = $1 % 1000', id),
    orders: (product) => ask('INSERT INTO orders (product) VALUES ($1) RETURNING id', product),
  };
}

async function onRedis(enqueue) {
  const redis = new Redis({ host: 'redis', connectTimeout: 2000, socketTimeout: 2000, enableOfflineQueue: false });
  redis.on('error', logError);
  await new Promise((resolve) => redis.once('ready', resolve));
  return {
    products: async (id) => JSON.stringify({ id, price: await redis.get(`price:${id}`) }),
    async orders() {
      const id = randomUUID();
      await enqueue(redis, id);
      return id;
    },
    async audit() {
      const [[, charges], [, orders]] = await redis.multi().get('charges').scard('charged').exec();
      return JSON.stringify({ charges: Number(charges), orders });
    },
  };
}

async function onNats() {
  const nats = await connect({ servers: 'nats', maxReconnectAttempts: -1, waitOnFirstConnect: true });
  return {
    products: (id) => JSON.stringify({ id }),
    async orders() {
      const id = randomUUID();
      nats.publish('orders', id);
      const isLate = await Promise.race([nats.flush().then(() => false), sleep(2000, true)]);
      if (isLate) throw new Error('NATS did not answer');
      return id;
    },
  };
}

const queues = {
  table: onPostgres,
  subject: onNats,
  channel: () => onRedis((redis, id) => redis.publish('orders', id)),
  list: () => onRedis((redis, id) => redis.lpush('orders', id)),
  stream: () => onRedis((redis, id) => redis.xadd('orders', 'MAXLEN', '~', 10_000, '*', 'id', id)),
};
serve(await queues[process.env.QUEUE]());
