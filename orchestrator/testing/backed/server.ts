/** `server.ts HOST PORT [DATABASE DEFECT]`: a database, or an API that asks it for every request. */
import { createServer } from 'node:http';

const [host, port, database, defect] = process.argv.slice(2);
let hasDatabase = true;

async function serve(): Promise<boolean> {
  if (database === undefined) return true;
  if (defect === 'gives-up' && !hasDatabase) return false;
  const response = await fetch(database, { signal: AbortSignal.timeout(2000) }).catch(() => undefined);
  hasDatabase = response?.ok ?? false;
  return hasDatabase;
}

createServer(async ({ url }, response) => {
  if (url === '/metrics') response.end(`api_database_up ${Number(hasDatabase && defect !== 'false-alarm')}\n`);
  else response.writeHead(url !== '/orders' || (await serve()) ? 200 : 503).end();
}).listen(Number(port), host);
