// An API that books hotel rooms. It listens on PORT, and logs every booking to BOOKINGS_LOG.
import fs from 'node:fs';
import { createServer } from 'node:http';

const LOG = process.env.BOOKINGS_LOG ?? '/dev/null';
const rooms = Array.from({ length: 200 }, (_, index) => ({ number: index + 1, price: 80 + (index % 7) * 10 }));
const requestCounts = new Map();

function listRooms() {
  const list = rooms.map(({ number, price }) => ({ number, price: `€${price}` }));
  return [200, JSON.stringify(list)];
}

function book(body) {
  const { room, guest } = JSON.parse(body);
  if (!rooms.some(({ number }) => number === room)) return [404, 'no such room'];
  const log = fs.openSync(LOG, 'a');
  fs.writeSync(log, `${room} ${guest}\n`);
  return [201, 'booked'];
}

function metrics() {
  const lines = [...requestCounts].map(([labels, count]) => `http_requests_total{${labels}} ${count}\n`);
  return `# TYPE http_requests_total counter\n${lines.join('')}`;
}

const routes = { 'GET /rooms': listRooms, 'POST /bookings': book };

function answer(route, body) {
  try {
    return routes[route](body);
  } catch (error) {
    console.error(error);
    return [500, 'internal error'];
  }
}

createServer(async (request, response) => {
  const route = `${request.method} ${request.url}`;
  response.setHeader('content-type', 'text/plain');
  if (route === 'GET /metrics') return response.end(metrics());
  if (routes[route] === undefined) return response.writeHead(404).end();
  let body = '';
  for await (const chunk of request) body += chunk;
  const [status, text] = answer(route, body);
  const labels = `path="${request.url}",status="${status}"`;
  requestCounts.set(labels, (requestCounts.get(labels) ?? 0) + 1);
  response.writeHead(status).end(text);
}).listen(process.env.PORT ?? 8080, '127.0.0.1');
