/** The routes and metrics of each api in Node. */
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { Counter, collectDefaultMetrics, register } from 'prom-client';

export function serve(routes) {
  collectDefaultMetrics();
  const requests = new Counter({ name: 'http_requests_total', help: 'Requests', labelNames: ['route', 'status'] });
  createServer(async (request, response) => {
    const [, route, id] = request.url.split('/');
    if (route === 'metrics')
      return response.setHeader('content-type', register.contentType).end(await register.metrics());
    const handle = routes[route];
    if (!handle) return response.writeHead(404).end();
    try {
      response.end(await handle(Number(id ?? (await text(request)))));
    } catch (error) {
      console.error(`ERROR ${request.method} /${route}: ${error.message}`);
      response.writeHead(500).end();
    }
    requests.inc({ route, status: response.statusCode });
  }).listen(3000);
}
