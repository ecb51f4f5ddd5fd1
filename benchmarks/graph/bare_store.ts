/** The thread of a bare node. As the graph's does, it writes each batch to SQLite in one synced transaction, and answers. */
import { DatabaseSync } from 'node:sqlite';
import { parentPort, workerData } from 'node:worker_threads';

const database = new DatabaseSync(workerData as string);
database.exec('PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; CREATE TABLE operations (text TEXT)');
const insert = database.prepare('INSERT INTO operations VALUES (?)');

parentPort!.on('message', (texts: readonly string[]) => {
  database.exec('BEGIN');
  for (const text of texts) insert.run(text);
  database.exec('COMMIT');
  parentPort!.postMessage(null);
});
