/**
 * One process of a peer: `peer_process.ts gun|yjs|yjs-stored|bare node|server PORT SERVER-PORT DIRECTORY`. A node answers as ours does, as far as the benchmark
 * asks: `POST /nodes` writes an element, and `GET /stats` counts them.
 */
import { channel } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { createServer as createSocketServer } from 'node:net';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { WebSocket, WebSocketServer } from 'ws';
import type { Doc } from 'yjs';
import { plainRequest } from '../../services/kit/fast_path/plain_request.ts';
import { Responses } from '../../services/kit/fast_path/responses.ts';
import { CHANGES_CHANNEL, type ShownChange } from './arrivals.ts';
import { UpdateLog } from './update_log.ts';

/** An element: its type, its properties, and the node that wrote it. */
interface Written {
  readonly type: string;
  readonly by: string;
}

/** The data store that a peer writes its elements to. */
interface Store {
  write(id: string, written: Written): void;
}

interface GunSet {
  get(key: string): GunSet;
  put(element: object): void;
  map(): { on(listen: (element: Written, id: string) => void): void };
}

type OnElement = (id: string, written: Written) => void;

const [, , peer, role, port = '', server = '', directory = ''] = process.argv;
const HOST = '127.0.0.1';
const KEEP_ALIVE_MS = 72_000;

async function gunNode(onElement: OnElement): Promise<Store> {
  const { default: Gun } = await import('gun/gun.js');
  const options = { peers: [`http://${HOST}:${server}/gun`], WebSocket, localStorage: false };
  // The library's types know no sets of elements that nobody has described.
  const elements = (Gun as unknown as (options: object) => GunSet)(options).get('nodes');
  elements.map().on((element: Written, id: string) => onElement(id, element));
  return { write: (id, written) => elements.get(id).put(written) };
}

async function yjsNode(onElement: OnElement): Promise<Store> {
  const { Doc } = await import('yjs');
  const { WebsocketProvider } = await import('y-websocket');
  const doc = new Doc();
  const elements = doc.getMap<Written>('nodes');
  new WebsocketProvider(`ws://${HOST}:${server}`, 'bench', doc, {
    WebSocketPolyfill: WebSocket as never,
    disableBc: true,
  });
  elements.observe(({ keysChanged }) => {
    for (const id of keysChanged) onElement(id, elements.get(id)!);
  });
  return { write: (id, written) => elements.set(id, written) };
}

/**
 * The least that a node of the graph has to do: a thread stores a change in SQLite, and then it is sent as JSON. Those
 * of others are stored with the next of its own. It has no GUN, hashes, checks, indexes or metrics.
 */
async function bareNode(onElement: OnElement): Promise<Store> {
  mkdirSync(directory, { recursive: true });
  const thread = new Worker(new URL('./bare_store.ts', import.meta.url), { workerData: join(directory, 'bare.db') });
  const socket = new WebSocket(`ws://${HOST}:${server}`);
  const unsaved: string[] = [];
  const show = (text: string) => onElement(...(JSON.parse(text) as [string, Written]));
  socket.on('message', (data) => {
    const text = String(data);
    show(text);
    unsaved.push(text);
  });
  const own: string[] = [];
  let isStoring = false;
  const storeAndSend = async () => {
    isStoring = true;
    while (own.length > 0) {
      const batch = own.splice(0);
      thread.postMessage([...unsaved.splice(0), ...batch]);
      await once(thread, 'message');
      for (const text of batch) socket.send(text);
      for (const text of batch) show(text);
    }
    isStoring = false;
  };
  await once(socket, 'open');
  return {
    write(id, written) {
      own.push(JSON.stringify([id, written]));
      if (!isStoring) void storeAndSend();
    },
  };
}

async function serveNode(): Promise<void> {
  const seen = new Set<string>();
  const changes = channel(CHANGES_CHANNEL);
  const store = await (peer === 'gun' ? gunNode : peer === 'bare' ? bareNode : yjsNode)((id, { by }) => {
    if (seen.has(id)) return;
    seen.add(id);
    changes.publish({ id, isOwn: by === port } satisfies ShownChange);
  });
  const write = (body: string) => {
    const { id, type, properties } = JSON.parse(body) as { id: string; type: string; properties: object };
    store.write(id, { ...properties, type, by: port });
    return { success: true };
  };
  serveHttp(write, () => ({ stats: { nodes: seen.size } }));
}

/** HTTP is no part of a peer, so it is to cost as little as can be: the parser of our fast path, without routes, schemas and metrics. */
function serveHttp(post: (body: string) => object, get: () => object): void {
  const responses = new Responses({}, KEEP_ALIVE_MS);
  createSocketServer({ noDelay: true }, (socket) => {
    let begun: Buffer | null = null;
    socket.on('error', () => socket.destroy());
    socket.on('data', (piece: Buffer) => {
      const bytes: Buffer = begun === null ? piece : Buffer.concat([begun, piece]);
      const request = plainRequest(bytes);
      const isGet = bytes.toString('latin1', 0, 4) === 'GET ';
      begun = request === null && !isGet ? bytes : null;
      if (begun !== null) return;
      const json = JSON.stringify(isGet ? get() : post(request!.body));
      socket.write(responses.text({ status: 200, headers: undefined, json }, false));
    });
  }).listen(Number(port), HOST);
}

async function serveGun(): Promise<void> {
  const { default: Gun } = await import('gun');
  const web = createServer((_request, response) => response.end('ok')).listen(Number(port), HOST);
  (Gun as unknown as (options: object) => void)({
    web,
    // Without storage GUN waits nine seconds before it believes that something is new.
    file: directory,
    localStorage: false,
    multicast: false,
    axe: false,
    stats: false,
  });
}

async function serveYjs(): Promise<void> {
  // Only the CommonJS build loads without y-leveldb, which package.json leaves out.
  const { setupWSConnection, setPersistence }: typeof import('@y/websocket-server/utils') = createRequire(
    import.meta.url,
  )('@y/websocket-server/utils');
  const web = createServer((_request, response) => response.end('ok')).listen(Number(port), HOST);
  const sockets = new WebSocketServer({ server: web });
  if (peer === 'yjs-stored') {
    mkdirSync(directory, { recursive: true });
    const log = new UpdateLog(join(directory, 'updates'));
    setPersistence({
      provider: log,
      bindState: (_name: string, doc: Doc) => doc.on('update', (update) => log.append(update)),
      writeState: async () => {},
    });
    sockets.on('connection', (socket) => {
      const send = socket.send.bind(socket) as (...message: unknown[]) => void;
      socket.send = (...message: unknown[]) => log.hold(() => send(...message));
    });
  }
  sockets.on('connection', setupWSConnection);
}

function serveBare(): void {
  const web = createServer((_request, response) => response.end('ok')).listen(Number(port), HOST);
  const sockets = new WebSocketServer({ server: web });
  sockets.on('connection', (from) =>
    from.on('message', (data) => {
      for (const to of sockets.clients) if (to !== from) to.send(data);
    }),
  );
}

// The stopwatch writes its times at the exit.
process.on('SIGTERM', () => process.exit());
if (role === 'node') await serveNode();
else await (peer === 'gun' ? serveGun : peer === 'bare' ? serveBare : serveYjs)();
