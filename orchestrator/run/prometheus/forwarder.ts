/** Passes remote-write requests on to the receiver of `--remote-write`, and adds its credentials. */
import { createServer, type Server } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { messageOf } from '../../../basics/message_of.ts';
import type { Endpoint } from '../../programs/prometheus/endpoint.ts';
import { postWrite } from '../../programs/prometheus/send.ts';

const REQUEST_HEADERS = /^(content-type|content-encoding|user-agent|retry-attempt|x-prometheus-.*)$/;
const RESPONSE_HEADERS = /^(retry-after|x-prometheus-.*)$/;

/** Returns a server that does not listen yet, and serves only the secret `path`. `change` may replace each body. */
export function createForwarder(receiver: Endpoint, path: string, change = (body: Uint8Array) => body): Server {
  return createServer(async (request, response) => {
    if (request.url !== path) return void response.writeHead(404).end();
    const gone = new AbortController();
    response.once('close', () => gone.abort());
    try {
      const kept = Object.entries(request.headers).filter(([name]) => REQUEST_HEADERS.test(name));
      const answer = await postWrite(receiver, Object.fromEntries(kept), change(await buffer(request)), gone.signal);
      const body = Buffer.from(await answer.arrayBuffer());
      const headers = [...answer.headers].filter(([name]) => RESPONSE_HEADERS.test(name));
      response.writeHead(answer.status, Object.fromEntries(headers)).end(body);
    } catch (error) {
      response.writeHead(502).end(`${receiver.shown} does not answer: ${messageOf((error as Error).cause ?? error)}`);
    }
  });
}
