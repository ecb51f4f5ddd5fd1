/** `gameday open`: serves the history, comparisons and the reports of finished runs on loopback, read-only. */

import { constants, lstatSync, readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { FastifyInstance, FastifyReply } from 'fastify';
import { orUndefined } from '../../basics/or_undefined.ts';
import { mask } from '../../basics/secrets/mask.ts';
import { comparisonFile, RUN_FILES } from '../model/record.ts';
import { shellWord } from '../model/shell_word.ts';
import type { ResultDocument } from '../print/document.ts';
import { loadAssets } from '../print/page/frame.ts';
import { printPage } from '../print/page/page.ts';
import { refusalOf } from '../programs/loopback.ts';
import { compareRuns } from './comparison.ts';
import { comparisonResult } from './comparison_result.ts';
import { COMPARISON_PAGE, HISTORY_PAGE, type History, historyResult } from './history/result.ts';
import { ROOMS, type Room } from './history/store.ts';

/** What is served besides the run that was opened. */
export interface Site {
  /** Returns the paths of the folders by their ids. */
  folders(room: Room): ReadonlyMap<string, string>;
  /** Makes the records that are missing. */
  complete(signal: AbortSignal): Promise<void>;
  read(): Pick<History, 'entries' | 'notes'>;
}

const HTML = 'text/html; charset=utf-8';
const JSON_TYPE = 'application/json; charset=utf-8';
/** The files of a folder that are served, besides its comparisons. */
const TYPES: ReadonlyMap<string, string> = new Map([
  [RUN_FILES.reportHtml, HTML],
  [RUN_FILES.overview, HTML],
  [RUN_FILES.reportMarkdown, 'text/markdown; charset=utf-8'],
  [RUN_FILES.junit, 'application/xml; charset=utf-8'],
  [RUN_FILES.record, JSON_TYPE],
  [RUN_FILES.k6Summary, JSON_TYPE],
]);
const EXPECTED = `expected one of /, /${[HISTORY_PAGE, ...TYPES.keys()].join(', /')}`;
const COMPARISON = /^against-.+\.html$/;
const NAME_LENGTH_MAX = 255;
/** The history waits this long for the records of older runs, and then shows what it has. */
const COMPLETION_MS = 400;

/**
 * A downloaded report cannot be trusted. Its script may run, but in a sandbox: it can make no request, and does not get
 * the loopback origin that other local servers trust.
 */
const POLICY = [
  'sandbox allow-scripts allow-popups',
  "default-src 'none'",
  "script-src 'unsafe-inline'",
  "style-src 'unsafe-inline'",
  "form-action 'none'",
].join('; ');

export interface ServedReport {
  readonly url: string;
  close(): Promise<void>;
}

/**
 * @param runDirectory the run whose files are at the top; without one, the history is there
 * @param port on 127.0.0.1; by default a free one. Rejects if it is taken.
 */
export async function serveReport(runDirectory: string | undefined, port = 0, site?: Site): Promise<ServedReport> {
  const app = await guardedServer();
  const closing = new AbortController();
  app.get('/', (_, reply) =>
    runDirectory === undefined ? reply.redirect(HISTORY_PAGE) : sendFile(reply, runDirectory, RUN_FILES.reportHtml),
  );
  app.get<{ Params: { file: string } }>('/:file', ({ params }, reply) => sendFile(reply, runDirectory, params.file));
  if (site !== undefined) addSite(app, site, closing.signal);
  const url = await app.listen({ host: '127.0.0.1', port });
  void site?.complete(closing.signal);
  const close = () => {
    closing.abort();
    return app.close();
  };
  return { url, close };
}

function addSite(app: FastifyInstance, site: Site, signal: AbortSignal): void {
  // A link `../<id>/report.html` on the page at the top leads to a path without a room.
  for (const [prefix, room] of [['', 'runs'] as const, ...ROOMS.map((each) => [`/${each}`, each] as const)])
    app.get<{ Params: { id: string; file: string } }>(`${prefix}/:id/:file`, ({ params }, reply) =>
      sendFile(reply, site.folders(room).get(params.id), params.file),
    );
  const addPage = (
    name: string,
    make: (history: History, query: Record<string, string>) => ResultDocument | undefined,
  ) =>
    app.get(`/${name}`, async ({ url }, reply) => {
      await Promise.race([site.complete(signal), setTimeout(COMPLETION_MS, undefined, { ref: false })]);
      const query = Object.fromEntries(new URL(url, 'http://127.0.0.1').searchParams);
      const result = make({ ...site.read(), reports: reportLinks(site) }, query);
      if (result === undefined) return notFound(reply, `expected the ids of two runs of /${HISTORY_PAGE} as a and b`);
      return reply.type(HTML).send(printPage(mask(result), await loadAssets()));
    });
  addPage(HISTORY_PAGE, (history, { scenario, compare, page }) => historyResult(history, { scenario, compare, page }));
  addPage(COMPARISON_PAGE, (history, { a, b }) => comparisonPage(history, site.folders('runs'), a, b));
}

/** A gate of an earlier release has only Markdown. */
function reportLinks(site: Site): Map<string, string> {
  const links = (['runs', 'gates'] as const).flatMap((room) =>
    [...site.folders(room)].flatMap(([id, folder]) => {
      const file = [RUN_FILES.reportHtml, RUN_FILES.reportMarkdown].find((name) => isFile(join(folder, name)));
      return file === undefined ? [] : [[id, `${room}/${encodeURIComponent(id)}/${file}`] as const];
    }),
  );
  return new Map(links);
}

/** It is made of the small records, so it needs no Prometheus, and has no charts. */
function comparisonPage(
  { entries, reports }: History,
  folders: ReadonlyMap<string, string>,
  ...ids: (string | undefined)[]
): ResultDocument | undefined {
  const [a, b] = ids.map((wanted) => entries.find(({ id, kind }) => id === wanted && kind === 'run'));
  if (a === undefined || b === undefined) return undefined;
  const result = comparisonResult(compareRuns({ entry: a }, { entry: b }), reports);
  const [ofA, ofB] = [folders.get(a.id), folders.get(b.id)];
  const charts = comparisonFile(b.id);
  const hasCharts = ofA !== undefined && isFile(join(ofA, charts));
  const link = {
    text: 'The charts of both runs',
    href: `runs/${encodeURIComponent(a.id)}/${encodeURIComponent(charts)}`,
  };
  const command = `gameday report ${shellWord(a.id)} --against ${shellWord(b.id)}`;
  return {
    ...result,
    parents: [{ text: 'History', href: HISTORY_PAGE }],
    top: [...result.top!, ...(hasCharts ? [{ kind: 'text', text: link } as const] : [])],
    steps: hasCharts || ofA === undefined || ofB === undefined ? [] : [{ label: 'for the charts', command }],
  };
}

const isFile = (path: string) => orUndefined(() => lstatSync(path).isFile()) === true;

/** The path of a request is never used as a file path: it only chooses among the names that the folder has. */
async function sendFile(reply: FastifyReply, folder: string | undefined, wanted: string): Promise<FastifyReply> {
  const type = COMPARISON.test(wanted) ? HTML : TYPES.get(wanted);
  if (type === undefined) return notFound(reply, EXPECTED);
  if (folder === undefined) return notFound(reply, 'there is no such run here; it may have been pruned');
  const name = orUndefined(() => readdirSync(folder))?.find((each) => each === wanted && isFile(join(folder, each)));
  const flag = constants.O_RDONLY | constants.O_NOFOLLOW;
  const content = name === undefined ? null : await readFile(join(folder, name), { flag }).catch(() => null);
  return content === null ? notFound(reply, `this run has no ${wanted}`) : reply.type(type).send(content);
}

function notFound(reply: FastifyReply, message: string): FastifyReply {
  return reply.code(404).send({ error: { code: 'NOT_FOUND', message, definite: true } });
}

async function guardedServer(): Promise<FastifyInstance> {
  const { fastify } = await import('fastify');
  const app = fastify({
    logger: false,
    forceCloseConnections: true,
    routerOptions: { maxParamLength: NAME_LENGTH_MAX },
  });
  app.addHook('onRequest', async (request, reply) => {
    const refusal = refusalOf(request.headers);
    if (refusal !== undefined)
      return reply
        .code(refusal.status)
        .send({ error: { code: 'MISDIRECTED', message: refusal.message, definite: true } });
    reply.headers({
      'content-security-policy': POLICY,
      'x-content-type-options': 'nosniff',
      'cache-control': 'no-store',
      'referrer-policy': 'no-referrer',
      'x-frame-options': 'DENY',
    });
  });
  app.setNotFoundHandler(async (_, reply) => notFound(reply, EXPECTED));
  return app;
}
