import { check } from 'k6';
import ws from 'k6/ws';
import { base, paced } from './shop.js';

export const options = { scenarios: { chat: paced(10) } };

export default function () {
  ws.connect(base.replace('http', 'ws'), {}, (socket) => {
    socket.on('open', () => socket.send('hello'));
    socket.on('message', (message) => {
      check(message, { 'it is fine': (text) => text === 'fine' });
      socket.close();
    });
  });
}
