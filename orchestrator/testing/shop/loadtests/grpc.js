import { check } from 'k6';
import http from 'k6/http';
import grpc from 'k6/net/grpc';
import { base, paced } from './shop.js';

const client = new grpc.Client();
client.load(['.'], 'shop.proto');

export const options = { scenarios: { calls: paced(10) } };

export function setup() {
  return { port: http.post(`${base}/login`, null, { tags: { name: 'login' } }).body };
}

export default function ({ port }) {
  client.connect(`127.0.0.1:${port}`, { plaintext: true, timeout: '2s' });
  check(client.invoke('shop.Shop/Get', {}), { 'it is fine': ({ message }) => message?.state === 'fine' });
  client.close();
}
