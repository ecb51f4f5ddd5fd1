/** Passes the samples of a run in a network namespace on to the receiver of `--remote-write`. */
import { createServer, type IncomingMessage, type Server } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { messageOf } from '../../../basics/message_of.ts';
import { authorization, type Endpoint } from '../../programs/prometheus/endpoint.ts';

const REQUEST_HEADERS = /^(content-type|content-encoding|user-agent|retry-attempt|x-prometheus-.*)$/;
const RESPONSE_HEADERS = /^(retry-after|x-prometheus-.*)$/;

/** Returns a server that does not listen. The caller passes it sockets by emitting `connection`. */
export function createForwarder(receiver: Endpoint): Server {
  return createServer(async (request, response) => {
    const gone = new AbortController();
    response.once('close', () => gone.abort());
    try {
      const answer = await forward(request, receiver, gone.signal);
      const body = Buffer.from(await answer.arrayBuffer());
      const headers = [...answer.headers].filter(([name]) => RESPONSE_HEADERS.test(name));
      response.writeHead(answer.status, Object.fromEntries(headers)).end(body);
    } catch (error) {
      response.writeHead(502).end(`${receiver.shown} does not answer: ${messageOf((error as Error).cause ?? error)}`);
    }
  });
}

async function forward(request: IncomingMessage, receiver: Endpoint, signal: AbortSignal): Promise<Response> {
  const headers = Object.entries(request.headers)
    .filter(([name]) => REQUEST_HEADERS.test(name))
    .map(([name, value]) => [name, String(value)]);
  return fetch(receiver.url, {
    method: 'POST',
    redirect: 'manual',
    signal,
    headers: { ...Object.fromEntries(headers), ...authorization(receiver) },
    body: new Uint8Array(await buffer(request)),
  });
}
