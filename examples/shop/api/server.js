// The shop's API. Products and orders are in PostgreSQL, and carts are in Redis.
import { createServer } from 'node:http';
import pg from 'pg';
import { Counter, Histogram, register } from 'prom-client';
import { createClient } from 'redis';

const TIMEOUT_MS = 1000;

const requests = new Histogram({
  name: 'http_request_duration_seconds',
  help: 'The time to answer a request.',
  labelNames: ['route', 'status'],
});
const databaseErrors = new Counter({ name: 'shop_database_errors_total', help: 'Queries that have failed.' });

const database = new pg.Pool({
  connectionString: process.env.DATABASE_URL,
  connectionTimeoutMillis: TIMEOUT_MS,
  query_timeout: TIMEOUT_MS,
});
database.on('error', (error) => console.error(`postgres: ${error.message}`));

const redis = createClient({
  url: process.env.REDIS_URL,
  disableOfflineQueue: true,
  // A wrong REDIS_URL should stop the start, and not be tried for ever.
  socket: { connectTimeout: TIMEOUT_MS, reconnectStrategy: false },
});
redis.on('error', (error) => console.error(`redis: ${error.message}`));

async function query(text, values) {
  try {
    return (await database.query(text, values)).rows;
  } catch (error) {
    databaseErrors.inc();
    throw error;
  }
}

function inTime(command) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('Redis did not answer in time')), TIMEOUT_MS);
    command.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

const routes = {
  'GET /products': () => query('SELECT id, name FROM products ORDER BY id'),
  'GET /orders': (words) => query('SELECT id FROM orders WHERE id = $1', [words.get('id')]),
  'POST /orders': (words) => query('INSERT INTO orders VALUES ($1)', [words.get('id')]),
  'GET /cart': (words) => inTime(redis.hGetAll(`cart:${words.get('user')}`)),
  'POST /cart': (words) => inTime(redis.hIncrBy(`cart:${words.get('user')}`, words.get('product'), 1)),
};

async function answer(request, response) {
  const { pathname, searchParams } = new URL(request.url, 'http://api');
  if (pathname === '/metrics')
    return response.setHeader('Content-Type', register.contentType).end(await register.metrics());
  const route = `${request.method} ${pathname}`;
  if (routes[route] === undefined) return response.writeHead(404).end();
  const observe = requests.startTimer({ route });
  try {
    response.end(JSON.stringify(await routes[route](searchParams)));
  } catch (error) {
    console.error(`${route}: ${error.message}`);
    response.writeHead(500).end();
  }
  observe({ status: response.statusCode });
}

await redis.connect();
// The lock keeps the replicas from creating the tables at the same time.
await database.query({
  text: `SELECT pg_advisory_xact_lock(1);
    CREATE TABLE IF NOT EXISTS orders (id text);
    CREATE TABLE IF NOT EXISTS products (id int PRIMARY KEY, name text);
    INSERT INTO products VALUES (1, 'tea'), (2, 'kettle'), (3, 'cup') ON CONFLICT DO NOTHING`,
  query_timeout: 30_000,
});
createServer(answer).listen(3000);
