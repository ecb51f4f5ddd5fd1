/** The service of a case as a real server: `node server.ts CASE HOST PORT`. Each request says how long the load has run. */
import { createServer } from 'node:http';
import { Prng } from '../../../../basics/prng.ts';
import { answerOf, type Case } from './cases.ts';

const [text, host, port] = process.argv.slice(2);
const given = JSON.parse(text!) as Case;
const random = new Prng(given.seed);

createServer(({ url, headers }, response) => {
  const { ms, fails } = answerOf(given, random, 'abc'.indexOf(url!.slice(1)), Number(headers['x-elapsed']));
  if (Number.isFinite(ms)) setTimeout(() => response.writeHead(fails ? 500 : 200).end(), ms);
}).listen(Number(port), host);
