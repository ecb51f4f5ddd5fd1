/** A client of one server. Each entry is a node below the root, and reads see that server's own copy. */
import type { Connection, NodePlace } from '../../../../api/system.ts';
import { CALLS, modeOf, NO_NODE, NODE_EXISTS, openSession, type Reply, textsIn } from './session.ts';

const PREFIX = 'entry-';
const ANY_VERSION = -1;
/** A list of one rule, which gives everybody all five rights. */
const OPEN_TO_ALL = [1, 31, 'world', 'anyone'];
const PERSISTENT = 0;
/** The byte that follows the path of a read is a flag for a watch. This sends four zeros, of which the server reads one. */
const NO_WATCH = 0;

const pathOf = (key: string) => `/${PREFIX}${encodeURIComponent(key)}`;

function bodyOf({ code, body }: Reply): Buffer {
  if (code !== 0) throw new Error(`ZooKeeper answered with the error ${code}`);
  return body;
}

export async function connect({ host, ports }: NodePlace) {
  const { call, close } = await openSession(host, ports.client!);
  // A server closes its connections when its role changes, so the role holds as long as this one answers.
  const role = (await modeOf(host, ports.client!)) === 'follower' ? 'follower' : 'leader';
  async function read(key: string): Promise<string | null> {
    const reply = await call(CALLS.getData, pathOf(key), NO_WATCH);
    return reply.code === NO_NODE ? null : textsIn(bodyOf(reply), 1)[0]!;
  }
  return {
    async role() {
      bodyOf(await call(CALLS.ping));
      return role;
    },
    async write(key, value) {
      const created = await call(CALLS.create, pathOf(key), value, ...OPEN_TO_ALL, PERSISTENT);
      bodyOf(created.code === NODE_EXISTS ? await call(CALLS.setData, pathOf(key), value, ANY_VERSION) : created);
    },
    async delete(key) {
      const reply = await call(CALLS.delete, pathOf(key), ANY_VERSION);
      if (reply.code !== NO_NODE) bodyOf(reply);
    },
    read,
    async readAll() {
      const children = bodyOf(await call(CALLS.getChildren, '/', NO_WATCH));
      const keys = textsIn(children.subarray(4), children.readInt32BE(0))
        .filter((name) => name.startsWith(PREFIX))
        .map((name) => decodeURIComponent(name.slice(PREFIX.length)));
      const values = await Promise.all(keys.map(read));
      return keys.flatMap((key, index) => (values[index] === null ? [] : [{ key, value: values[index]! }]));
    },
    close,
  } satisfies Connection;
}
