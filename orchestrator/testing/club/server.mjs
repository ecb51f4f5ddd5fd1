/**
 * A member of a store whose nodes keep a list of each other: `server.mjs ADDRESS MEMBER…`. A write goes to all members, and
 * each member keeps copying the entries of the others, unless FORGETFUL is set. A member exits when it is removed.
 */
import { createServer } from 'node:http';

const [own, ...first] = process.argv.slice(2);
let members = first;
const entries = {};
const others = () => members.filter((member) => member !== own);
const ask = async (member, path) =>
  (await fetch(`http://${member}/${path}`, { signal: AbortSignal.timeout(1000) })).json();
const tell = (path) => Promise.allSettled(others().map((member) => ask(member, path)));

const calls = {
  entries: () => entries,
  members: () => members,
  copy(key, value) {
    entries[key] = value;
  },
  async write(key, value) {
    console.log(`write ${key} as ${members.includes(own) ? 'a member' : 'a stranger'}`);
    entries[key] = value;
    await tell(`copy/${key}/${value}`);
  },
  list(...all) {
    members = all;
    if (!members.includes(own)) setTimeout(() => process.exit(3), 20);
  },
  async add(member) {
    members = [...members, member];
    await tell(`list/${members.join('/')}`);
  },
  async remove(member) {
    const left = members.filter((each) => each !== member);
    await tell(`list/${left.join('/')}`);
    members = left;
  },
};

const [host, port] = own.split(':');
createServer(async ({ url }, response) => {
  const [, name, ...given] = url.split('/');
  response.end(
    name === 'metrics'
      ? `entries ${Object.keys(entries).length}\n`
      : JSON.stringify((await calls[name](...given)) ?? null),
  );
}).listen(Number(port), host);

if (!process.env.FORGETFUL)
  setInterval(async () => {
    for (const { value } of await tell('entries')) Object.assign(entries, value);
  }, 300);
