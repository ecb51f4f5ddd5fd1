/** A server that stands for the hosts outside of the cluster. It answers HTTP, and logs each connection and request. */
import { createServer } from 'node:http';
import { OUTSIDE } from './layout.ts';

const log = (...words: unknown[]) => console.log(new Date().toISOString(), ...words);

for (const [name, address] of Object.entries(OUTSIDE.hosts)) {
  for (const port of OUTSIDE.ports) {
    createServer((request, response) => {
      log(request.socket.remoteAddress, `${name}:${port}`, request.method, request.url);
      response.end('outside\n');
    })
      .on('connection', (socket) => log(socket.remoteAddress, `${name}:${port}`, 'connected'))
      .listen(port, address);
  }
}
