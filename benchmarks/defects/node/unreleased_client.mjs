/** An api whose transaction does not give its client back to the pool when a query fails. */
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { serve } from './serve.mjs';

const SIZE = 5;
const logError = (error) => console.error(`ERROR ${error.message}`);
const timeouts = { query_timeout: 2000, connectionTimeoutMillis: 2000, idleTimeoutMillis: 0 };
const pool = new pg.Pool({ host: 'postgres', user: 'postgres', max: SIZE, ...timeouts });
pool.on('error', logError).on('connect', (client) => client.on('error', logError));

async function transaction(query, id) {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const { rows } = await client.query(query, [id]);
    await client.query('COMMIT');
    client.release();
    return JSON.stringify(rows);
  } catch (error) {
    if (process.env.FIXED) client.release(error);
    throw error;
  }
}

while (!(await pool.query('SELECT 1').catch(logError))) await sleep(500);
// All connections are opened before the first request.
await Promise.all(Array.from({ length: SIZE }, () => pool.query('SELECT 1')));
serve({
  products: (id) => transaction('SELECT * FROM products WHERE id = $1 % 1000', id),
  orders: (product) => transaction('INSERT INTO orders (product) VALUES ($1) RETURNING id', product),
});
