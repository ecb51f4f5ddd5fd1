/**
 * A store of one node with a log and snapshots. Each defect is harmless unless the node ends, or a call fails, at one point.
 * Usage: store.ts <port> <defect>, in the data directory
 */
import {
  closeSync,
  existsSync,
  fdatasyncSync,
  fsyncSync,
  ftruncateSync,
  linkSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { createServer } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';

const WRITES_PER_SNAPSHOT = 20;
const [port, defect] = process.argv.slice(2);

const read = (file: string) => (existsSync(file) ? readFileSync(file, 'utf8') : '');
const lines = (read('snapshot') + read('log')).split(/(?<=\n)/).filter((line) => line.endsWith('\n'));
const log = openSync('log', 'a');

function syncFolder(): void {
  const folder = openSync('.', 'r');
  fsyncSync(folder);
  closeSync(folder);
}

function snapshot(): void {
  const temporary = `snapshot-${lines.length}.tmp`;
  writeFileSync(temporary, lines.join(''), { flush: true });
  if (defect === 'order') ftruncateSync(log);
  if (defect === 'links') {
    rmSync('snapshot', { force: true });
    linkSync(temporary, 'snapshot');
    rmSync(temporary);
  } else renameSync(temporary, 'snapshot');
  syncFolder();
  ftruncateSync(log);
}

if (defect === 'hangs' && existsSync('failed')) await delay(3_600_000);
if (defect === 'start') rmSync('snapshot', { force: true });
snapshot();
createServer((request, response) => {
  if (request.method === 'GET') return void response.end(lines.join(''));
  const line = `${request.url!.slice(1)}\n`;
  // A probe is in no history, so a crash at its sync would lose nothing that a checker knows.
  if (defect === 'answers-first' && line.startsWith('gameday-probe-')) return void response.end();
  writeSync(log, line);
  if (defect === 'answers-first') response.end();
  try {
    fdatasyncSync(log);
  } catch (error) {
    if (defect === 'hangs') writeFileSync('failed', '');
    if (defect !== 'ignores-errors') throw error;
  }
  lines.push(line);
  response.end();
  if (lines.length % WRITES_PER_SNAPSHOT === 0 && defect !== 'ignores-errors') snapshot();
}).listen(Number(port), '127.0.0.1');
