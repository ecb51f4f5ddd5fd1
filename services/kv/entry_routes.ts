/** The routes below `/api/kv`. */
import type { JsonRequest, JsonRoute } from '../kit/json_route.ts';
import type { Consistency, KvNodeApi, ListQuery } from './api.ts';
import * as schemas from './schemas.ts';

interface EntryPath {
  readonly id: string;
}

interface Contents {
  readonly key: string;
  readonly value: string;
}

interface ReadQuery {
  readonly consistency: Consistency;
}

export function entryRoutes(node: KvNodeApi): JsonRoute[] {
  return [...writeRoutes(node), ...readRoutes(node)];
}

function writeRoutes(node: KvNodeApi): JsonRoute[] {
  return [
    {
      method: 'POST',
      url: '/api/kv',
      status: 201,
      schema: { body: schemas.createBody, answer: schemas.entry },
      async handle({ body, options }: JsonRequest<unknown, unknown, Contents>) {
        const entry = await node.create(body, options);
        return { body: entry, headers: { location: `/api/kv/${entry.id}` } };
      },
    },
    {
      method: 'PUT',
      url: '/api/kv/:id',
      status: 200,
      schema: { params: schemas.entryPath, body: schemas.updateBody, answer: schemas.entry },
      async handle({ params, body, options }: JsonRequest<EntryPath, unknown, Partial<Contents>>) {
        return { body: await node.update(idOf(params), body, options) };
      },
    },
    {
      method: 'DELETE',
      url: '/api/kv/:id',
      status: 204,
      schema: { params: schemas.entryPath },
      async handle({ params, options }: JsonRequest<EntryPath>) {
        await node.delete(idOf(params), options);
        return {};
      },
    },
  ];
}

function readRoutes(node: KvNodeApi): JsonRoute[] {
  return [
    {
      method: 'GET',
      url: '/api/kv/:id',
      status: 200,
      schema: { params: schemas.entryPath, querystring: schemas.readQuery, answer: schemas.entry },
      async handle({ params, query, options }: JsonRequest<EntryPath, ReadQuery>) {
        return { body: await node.get(idOf(params), query.consistency, options) };
      },
    },
    {
      method: 'GET',
      url: '/api/kv',
      status: 200,
      schema: { querystring: schemas.listQuery, answer: schemas.entries },
      async handle({ query: { consistency, after, ...rest }, options }: JsonRequest<unknown, ListQuery & ReadQuery>) {
        const query = after === undefined ? rest : { ...rest, after: after.toLowerCase() };
        const { entries, next } = await node.list(query, consistency, options);
        if (next === undefined) return { body: entries };
        return { body: entries, headers: { link: `<${nextPage(query, consistency, next)}>; rel="next"` } };
      },
    },
  ];
}

/** UUIDs are written in either case (RFC 9562) and stored in lower case. */
function idOf(path: EntryPath): string {
  return path.id.toLowerCase();
}

function nextPage(query: ListQuery, consistency: Consistency, after: string): string {
  const parameters = new URLSearchParams({ limit: String(query.limit), after, consistency });
  if (query.key !== undefined) parameters.set('key', query.key);
  return `/api/kv?${parameters}`;
}
