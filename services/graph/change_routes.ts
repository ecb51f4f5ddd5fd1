/** The routes that create, change and remove elements. */
import { createHash, randomUUID } from 'node:crypto';
import { ServiceError } from '../kit/errors.ts';
import type { JsonRequest, JsonRoute } from '../kit/json_route.ts';
import type { ChangeAnswer, GraphNodeApi } from './api.ts';
import type { ChangeRequest } from './core/author.ts';
import { type Action, type ElementKind, isPropertyValue, type PropertyValue } from './core/operation.ts';
import * as schemas from './schemas.ts';

type Content = Readonly<Record<string, unknown>>;
interface ElementPath {
  readonly id: string;
}
interface CreateBody {
  readonly id?: string;
  readonly type: string;
  readonly from?: string;
  readonly to?: string;
  readonly properties?: Content;
}

/** In an answer: the time of the last thing that it shows. In a request: the change comes after that, whatever the clocks of the nodes say. */
export const TIME = 'graph-time';
/** In a request: see `ChangeRequest.sent`. */
const SENT = 'graph-sent';

/** The schema of an answer that is sent as it is. */
const ANYTHING = {};

/** @param body the schema of a creation */
export function changeRoutes(node: GraphNodeApi, element: ElementKind, body: object): JsonRoute[] {
  const path = `/${element}s`;
  // A refusal has a `Graph-Time`, too.
  const refusalHeaders = () => ({ [TIME]: String(node.time) });
  const shown = (answer: ChangeAnswer) => ({
    headers: { [TIME]: String(answer.time) },
    body: { success: true, [element]: answer.element },
  });
  return [
    {
      method: 'POST',
      url: path,
      status: 201,
      schema: { body, answer: ANYTHING },
      refusalHeaders,
      async handle(request: JsonRequest<unknown, unknown, CreateBody>) {
        const answer = await carryOut(node, creationOf(element, request), request);
        return { ...shown(answer), status: answer.repeated ? 200 : 201 };
      },
    },
    {
      method: 'PATCH',
      url: `${path}/:id`,
      status: 200,
      schema: { params: schemas.elementPath, body: schemas.changeBody, answer: ANYTHING },
      refusalHeaders,
      async handle(request: JsonRequest<ElementPath, unknown, { readonly properties: Content }>) {
        const action = { action: 'change', properties: checkedProperties(request.body.properties, true) } as const;
        return shown(await carryOut(node, { element, id: request.params.id, action }, request));
      },
    },
    {
      method: 'DELETE',
      url: `${path}/:id`,
      status: 200,
      schema: { params: schemas.elementPath, answer: ANYTHING },
      refusalHeaders,
      async handle(request: JsonRequest<ElementPath>) {
        const answer = await carryOut(node, { element, id: request.params.id, action: { action: 'remove' } }, request);
        return { headers: shown(answer).headers, body: { success: true } };
      },
    },
  ];
}

function creationOf(element: ElementKind, { body, options }: JsonRequest<unknown, unknown, CreateBody>): ChangeRequest {
  const { id, type, from, to, properties = {} } = body;
  const ends = from === undefined ? {} : { from, to: to! };
  const action: Action = { action: 'put', type, properties: checkedProperties(properties, false), ...ends };
  return { element, id: checkedId(id) ?? idFor(options.idempotencyKey), action, isCreatedOnce: id === undefined };
}

/** Makes a change as the headers say. */
function carryOut(node: GraphNodeApi, change: ChangeRequest, request: JsonRequest): Promise<ChangeAnswer> {
  const after = afterTime(request, node);
  return node.change({ ...change, sent: sentTime(request, node) }, { ...request.options, after });
}

/** A path that ends with one of these names another one. */
function checkedId(id: string | undefined): string | undefined {
  if (id !== '.' && id !== '..') return id;
  throw new ServiceError('VALIDATION', `body.id = ${JSON.stringify(id)}: an id cannot be . or ..`);
}

/** The same for the same key, so that a request that is sent again, even to another node, makes nothing new. */
function idFor(idempotencyKey: string | undefined): string {
  if (idempotencyKey === undefined) return randomUUID();
  return createHash('sha256').update(idempotencyKey).digest('hex').slice(0, 32);
}

/** A client may know of a time that this node has not heard of yet. It is ahead of the wall clock by as much as the clock of some node is. */
const AHEAD_MS_MAX = 2 * 3_600_000;

function afterTime(request: JsonRequest, node: GraphNodeApi): number | undefined {
  const header = request.headers[TIME];
  if (header === undefined) return undefined;
  const after = Number(header);
  if (!Number.isSafeInteger(after) || after < 0 || after > latestTime(node))
    throw new ServiceError(
      'VALIDATION',
      'header Graph-Time: requires the Graph-Time of a response from a node of this graph',
    );
  return after;
}

function sentTime(request: JsonRequest, node: GraphNodeApi): number | undefined {
  const header = request.headers[SENT];
  if (header === undefined) return undefined;
  const sent = Number(header);
  if (Number.isSafeInteger(sent) && sent > 0 && sent <= latestTime(node) + 1) return sent;
  throw new ServiceError(
    'VALIDATION',
    'header Graph-Sent: requires whole microseconds since 1970, at most two hours ahead',
  );
}

function latestTime({ time }: GraphNodeApi): number {
  return Math.max(time, (Date.now() + AHEAD_MS_MAX) * 1000);
}

function checkedProperties(properties: Content, mayRemove: false): Readonly<Record<string, PropertyValue>>;
function checkedProperties(properties: Content, mayRemove: true): Readonly<Record<string, PropertyValue | null>>;
function checkedProperties(properties: Content, mayRemove: boolean): Content {
  if (mayRemove && Object.keys(properties).length === 0)
    throw new ServiceError('VALIDATION', 'body.properties = {}: requires at least one property to change');
  const wrong = Object.entries(properties).find(
    ([, value]) => !isPropertyValue(value) && !(mayRemove && value === null),
  );
  if (wrong === undefined) return properties;
  const [name, value] = wrong;
  const kind = value === null ? 'null' : Array.isArray(value) ? 'a list with an unsupported element' : 'an object';
  throw new ServiceError(
    'VALIDATION',
    `body: properties.${name.slice(0, 80)} is ${kind}: requires a string, a number, a boolean, or a list of these${mayRemove ? '; null removes it' : ''}`,
  );
}
