/** `gameday open`: serves the reports of a finished run on loopback, read-only. */

import { readFile } from 'node:fs/promises';
import path from 'node:path';
import type { FastifyInstance } from 'fastify';
import { RUN_FILES } from '../model/record.ts';
import { refusalOf } from '../programs/loopback.ts';

/** The files that are served, by URL path. The path of a request is never used as a file path. */
const SERVED: Readonly<Record<string, readonly [file: string, type: string]>> = {
  '/': [RUN_FILES.reportHtml, 'text/html; charset=utf-8'],
  '/report.md': [RUN_FILES.reportMarkdown, 'text/markdown; charset=utf-8'],
  '/junit.xml': [RUN_FILES.junit, 'application/xml; charset=utf-8'],
  '/run.json': [RUN_FILES.record, 'application/json; charset=utf-8'],
  '/k6-summary.json': [RUN_FILES.k6Summary, 'application/json; charset=utf-8'],
};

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

/** @param port on 127.0.0.1; by default a free one. Rejects if it is taken. */
export async function serveReport(runDirectory: string, port = 0): Promise<ServedReport> {
  const app = await server(runDirectory);
  return { url: await app.listen({ host: '127.0.0.1', port }), close: () => app.close() };
}

async function server(runDirectory: string): Promise<FastifyInstance> {
  const { fastify } = await import('fastify');
  const app = fastify({ logger: false, forceCloseConnections: true });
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
  for (const [url, [file, type]] of Object.entries(SERVED)) {
    app.get(url, async (_, reply) => {
      const text = await readFile(path.join(runDirectory, file)).catch(() => null);
      if (text === null)
        return reply
          .code(404)
          .send({ error: { code: 'NOT_FOUND', message: `this run has no ${file}`, definite: true } });
      return reply.type(type).send(text);
    });
  }
  app.setNotFoundHandler(async (_, reply) =>
    reply.code(404).send({
      error: { code: 'NOT_FOUND', message: `expected one of ${Object.keys(SERVED).join(', ')}`, definite: true },
    }),
  );
  return app;
}
