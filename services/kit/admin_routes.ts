import { createHash, timingSafeEqual } from 'node:crypto';
import type { FastifyInstance } from 'fastify';
import type { NodeFaultKind, NodeFaultSet, NodeFaults } from '../../api/system.ts';
import { ServiceError } from './errors.ts';

/** The endpoint reads and sets a node's faults through this interface. */
export interface FaultControl {
  /** The active faults. */
  readonly set: NodeFaultSet;
  /** Replaces the active faults with `set`. */
  apply(set: NodeFaultSet): Promise<void>;
}

const PATH = '/_gameday/faults';

/**
 * Adds `/_gameday/faults`, which requires the admin token. A PUT replaces all active faults, so `{}` heals the node.
 * @param schema JSON Schema of the sets that this node takes
 */
export function addFaultRoutes(app: FastifyInstance, faults: FaultControl, token: string, schema: object): void {
  app.register(async (admin) => {
    requireToken(admin, token);
    admin.get(PATH, () => faults.set);
    admin.put<{ Body: NodeFaultSet }>(PATH, { schema: { body: schema } }, async (request) => {
      await faults.apply(request.body);
      return faults.set;
    });
  });
}

const ANSWER_MS_MAX = 5000;

/** Returns the client of these routes, for the `nodeFaults` of a manifest. */
export function faultsByHttp(kinds: readonly NodeFaultKind[], misbehaviours: readonly string[]): NodeFaults {
  return {
    kinds,
    misbehaviours,
    apply: async (nodeUrl, token, set) => void (await ask(nodeUrl, token, set)),
    read: (nodeUrl, token) => ask(nodeUrl, token),
  };
}

/** Reads the active faults, or replaces them with `set`. Throws with the node's message if it refuses. */
async function ask(nodeUrl: string, token: string, set?: NodeFaultSet): Promise<NodeFaultSet> {
  const response = await fetch(nodeUrl + PATH, {
    method: set === undefined ? 'GET' : 'PUT',
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
    body: set === undefined ? undefined : JSON.stringify(set),
    signal: AbortSignal.timeout(ANSWER_MS_MAX),
  }).catch(({ message, cause }: Error) => {
    // fetch says only that it failed.
    throw new Error(`${nodeUrl}${PATH} did not answer: ${(cause as Error | undefined)?.message ?? message}`);
  });
  const body = (await response.json()) as NodeFaultSet & { readonly error?: { readonly message: string } };
  if (!response.ok) throw new Error(`${nodeUrl}${PATH} answered ${response.status}: ${body.error?.message}`);
  return body;
}

/** Makes this part of the application refuse every request without the token, before it parses the request. */
export function requireToken(admin: FastifyInstance, adminToken: string): void {
  admin.addHook('onRequest', async (request, reply) => {
    if (authorized(request.headers.authorization, adminToken)) return;
    reply.header('WWW-Authenticate', 'Bearer');
    throw new ServiceError('UNAUTHORIZED', 'requires the header "Authorization: Bearer <admin token>"');
  });
}

/** Checks an `Authorization` header. It compares digests, so its duration reveals neither the token's length nor a prefix. */
export function authorized(header: string | undefined, adminToken: string): boolean {
  const digest = (token: string) => createHash('sha256').update(token).digest();
  return timingSafeEqual(digest(header ?? ''), digest(`Bearer ${adminToken}`));
}
