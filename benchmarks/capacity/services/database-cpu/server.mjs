import Fastify from 'fastify';
import pg from 'pg';

const app = Fastify({ logger: true });
// The address and the login are in PGHOST, PGPORT, PGUSER and PGPASSWORD.
const pool = new pg.Pool({ max: 80 });
pool.on('error', (error) => app.log.error(error, 'lost an idle connection'));

const schema = { params: { type: 'object', properties: { id: { type: 'integer' } } } };

app.get('/health', async () => {
  await pool.query('SELECT 1');
  return { status: 'ok' };
});

app.get('/shops', async () => (await pool.query('SELECT id, name FROM shops ORDER BY id')).rows);

app.get('/shops/:id', { schema }, async (request, reply) => {
  const { rows } = await pool.query('SELECT id, name FROM shops WHERE id = $1', [request.params.id]);
  return rows[0] ?? reply.code(404).send({ message: 'No such shop' });
});

app.get('/shops/:id/revenue', { schema }, async (request) => {
  const { rows } = await pool.query('SELECT revenue($1) AS cents', [request.params.id]);
  return rows[0];
});

app.addHook('onClose', () => pool.end());
process.once('SIGTERM', () => app.close());

await app.listen({ host: '127.0.0.1', port: Number(process.env.PORT ?? 3000) });
