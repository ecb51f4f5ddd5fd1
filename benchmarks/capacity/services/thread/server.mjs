import { randomUUID } from 'node:crypto';
import express from 'express';
import morgan from 'morgan';
import client from 'prom-client';

client.collectDefaultMetrics();
const duration = new client.Histogram({
  name: 'http_request_duration_seconds',
  help: 'Duration of HTTP requests in seconds',
  labelNames: ['method', 'route', 'status_code'],
});

const sessions = new Set();
const invoices = Array.from({ length: 20 }, (_, id) => ({ id, cents: 1900 + 100 * id }));

/** Stands in for a synchronous PDF library, which takes 50 ms. */
function render(invoice) {
  const end = performance.now() + 50;
  while (performance.now() < end);
  return Buffer.from(`%PDF-1.7 invoice ${invoice.id}`);
}

const app = express();
app.get('/metrics', async (_request, response) => {
  response.type(client.register.contentType).send(await client.register.metrics());
});
app.use(morgan('tiny'));
app.use((request, response, next) => {
  const stop = duration.startTimer({ method: request.method });
  response.on('finish', () => stop({ route: request.route?.path ?? 'other', status_code: response.statusCode }));
  next();
});
app.post('/login', express.json(), (request, response) => {
  if (request.body?.user !== 'demo') return response.sendStatus(401);
  const token = randomUUID();
  sessions.add(token);
  response.json({ token });
});
app.use('/invoices', (request, response, next) => {
  if (sessions.has(request.get('authorization')?.replace('Bearer ', ''))) next();
  else response.sendStatus(401);
});
app.param('id', (_request, response, next, id) => (invoices[Number(id)] ? next() : response.sendStatus(404)));
app.get('/invoices', (_request, response) => response.json(invoices));
app.get('/invoices/:id', (request, response) => response.json(invoices[Number(request.params.id)]));
app.get('/invoices/:id/pdf', (request, response) => {
  response.type('pdf').send(render(invoices[Number(request.params.id)]));
});

const port = process.env.PORT ?? 3000;
app.listen(port, '127.0.0.1', () => console.log(`invoices listens on port ${port}`));
