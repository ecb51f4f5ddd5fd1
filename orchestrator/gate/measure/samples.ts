/** Reads the samples that k6 wrote with `--out json`: where the requests went, which failed, and how long each iteration waited for the nodes. */
import { readNewLines } from '../../files/growing_file.ts';
import { type Sample, sampleParser } from '../../inputs/requests/samples.ts';
import { hasFailed, isAboutData, type Protocol } from '../../model/requests/batch.ts';
import { type Route, routeOf } from '../../model/requests/names.ts';
import { type Iteration, type IterationTime, pairMessages, type Session, timeIteration } from './iteration.ts';

const sampleOf = sampleParser(
  'gate_(begun|exceptions|handler_blocked)|operations|(iteration|operation|http_req|grpc_req)_duration|http_req_blocked|checks|ws_(connecting|msgs_\\w+)|grpc_streams\\w*',
);
/** The gRPC status of a stream that the script has cancelled. */
const CANCELLED = '1';
/** A ready-made workload names its requests with this, followed by the method. */
const BRIDGE_CALL = '/calls/';

export interface Tally {
  all: number;
  failed: number;
}

/** The requests with one name, or the operations of one kind. */
export interface RouteSamples extends Tally {
  readonly route: Route;
  readonly isOperation: boolean;
  /** The times of the good answers. */
  readonly latenciesMs: number[];
  /** The status of the last failed request. */
  status?: string | undefined;
}

/** Returns the service to which an origin leads, or undefined if it is not in the cluster. */
export type ServiceFinder = (origin: string) => string | undefined;

/** The samples of one scenario of the script. */
export interface ScenarioSamples {
  readonly iterations: IterationTime[];
  /** Requests and connections to the nodes. */
  readonly requests: Tally;
  /** Requests and connections to other addresses. */
  readonly others: Tally;
  readonly otherAddresses: Set<string>;
  /** gRPC calls with the status OK, and messages that were received. */
  readonly answers: { calls: number; good: number };
  exceptions: number;
}

interface Open extends Iteration {
  readonly scenario: ScenarioSamples;
  /** The latest session for each value of the tag `url`. */
  readonly lastSessions: Map<string, Session>;
  readonly sessionRoutes: Map<Session, RouteSamples>;
  /** The method of `connect` that the operation in progress has called. */
  method?: string | undefined;
  hasOperationFailed?: boolean;
}

export class Samples {
  readonly scenarios = new Map<string, ScenarioSamples>();
  /** The checks made in iterations, by name. */
  readonly checks = new Map<string, Tally>();
  /** The names of the checks that failed in setup() or teardown(). */
  readonly failedOutside = new Set<string>();
  readonly routes = new Map<string, RouteSamples>();
  readonly #serviceAt: ServiceFinder;
  /** The iteration in progress, by virtual user. */
  readonly #open = new Map<string, Open>();

  constructor(serviceAt: ServiceFinder) {
    this.#serviceAt = serviceAt;
  }

  static async read(file: string, serviceAt: ServiceFinder): Promise<Samples> {
    const samples = new Samples(serviceAt);
    await readNewLines(file, 0, (line) => {
      const sample = sampleOf(line);
      if (sample !== undefined) samples.add(sample);
    });
    return samples;
  }

  /** The samples of each virtual user must be added in their order. */
  add(sample: Sample): void {
    const { metric, at: atMs, value, tags, metadata } = sample;
    const user = metadata.gate_user;
    if (user === undefined) {
      if (metric === 'checks' && value === 0) this.failedOutside.add(tags.check ?? '');
      return;
    }
    if (metric === 'gate_begun') this.#open.set(user, this.#begin(tags.part!, atMs, tags.waited === 'true'));
    const open = this.#open.get(user);
    if (open === undefined) return;
    if (metric === 'iteration_duration') {
      open.scenario.iterations.push(timeIteration(open, atMs));
      for (const [session, { latenciesMs }] of open.sessionRoutes)
        latenciesMs.push(...pairMessages(session).map(({ from, to }) => to - from));
      this.#open.delete(user);
    } else if (metric === 'checks') this.#check(tags.check ?? '', value === 0);
    else if (metric === 'gate_exceptions') open.scenario.exceptions += 1;
    else if (metric === 'gate_handler_blocked') open.handlerBlockedMs += value;
    else if (metric === 'operation_duration') this.#addOperation(open, sample);
    else if (metric === 'operations')
      open.hasOperationFailed ||= value > 0 && 'outcome' in tags && hasFailed('operation', tags);
    else if (metric !== 'gate_begun') this.#addTraffic(open, sample);
  }

  #addOperation(open: Open, { at: atMs, value, tags }: Sample): void {
    open.operations.push({ from: atMs - value, to: atMs });
    const kind = open.method ?? tags.operation ?? tags.name ?? 'operation';
    const route = this.#route(routeOf('http', { name: kind, group: tags.group ?? '' }), true);
    add(route, open.hasOperationFailed === true);
    if (!open.hasOperationFailed) route.latenciesMs.push(value);
    open.hasOperationFailed = false;
  }

  #route(route: Route, isOperation = false): RouteSamples {
    const key = JSON.stringify([route, isOperation]);
    if (!this.routes.has(key)) this.routes.set(key, { route, isOperation, all: 0, failed: 0, latenciesMs: [] });
    return this.routes.get(key)!;
  }

  #addTraffic(open: Open, sample: Sample): void {
    const { metric, at: atMs, value, tags } = sample;
    const protocol = metric.split('_')[0] as Protocol;
    const { scenario, requests, lastSessions } = open;
    const { url = '', status = '', name = '' } = tags;
    const origins = sampleOrigins(sample);
    const services = origins.map(this.#serviceAt);
    const isToNodes = !services.includes(undefined);
    const ownRoute = () => {
      const route = routeOf(protocol, tags);
      return this.#route({ ...route, host: route.host && services[0]! });
    };
    const count = (latencyMs?: number) => {
      // A script cannot tell k6 which gRPC statuses it expects.
      const mayBeExpected = protocol === 'grpc' && (isAboutData(protocol, tags) || status === CANCELLED);
      const isFailed = hasFailed(protocol, tags) && !mayBeExpected;
      add(isToNodes ? scenario.requests : scenario.others, isFailed);
      if (!isToNodes) return void scenario.otherAddresses.add(origins.join(' ').replaceAll(/\w+:\/+/g, ''));
      const route = ownRoute();
      add(route, isFailed);
      if (isFailed) route.status = status;
      else if (latencyMs !== undefined) route.latenciesMs.push(latencyMs);
    };
    if (name.startsWith(BRIDGE_CALL)) open.method = name.slice(BRIDGE_CALL.length);
    if (metric === 'http_req_duration') count(value);
    if (metric === 'grpc_req_duration') count(lastSessions.has(url) ? undefined : value);
    if (metric === 'ws_connecting') count();
    if (!isToNodes) return;

    if (metric === 'grpc_req_duration' || metric === 'ws_connecting') scenario.answers.calls += 1;
    if (metric.endsWith('_received') || (metric === 'grpc_req_duration' && status === '0')) scenario.answers.good += 1;
    // A stream lasts for as long as the script holds it open, so only its messages tell times.
    if (metric === 'http_req_duration' || (metric === 'grpc_req_duration' && !lastSessions.has(url)))
      requests.push({ from: atMs - value, to: atMs });
    // The wait for a connection comes before the request, whose duration k6 has just written.
    if (metric === 'http_req_blocked') {
      const sentMs = requests.at(-1)?.from ?? atMs;
      requests.push({ from: sentMs - value, to: sentMs });
    }
    if (metric === 'ws_connecting') requests.push({ from: atMs, to: atMs + value });
    if (metric === 'ws_connecting' || metric === 'grpc_streams') {
      const session = { isWebSocket: metric === 'ws_connecting', sent: [], received: [] };
      open.sessions.push(session);
      open.sessionRoutes.set(session, ownRoute());
      lastSessions.set(url, session);
    }
    if (metric.endsWith('_sent')) lastSessions.get(url)?.sent.push(atMs);
    if (metric.endsWith('_received')) lastSessions.get(url)?.received.push(atMs);
  }

  #begin(name: string, begunMs: number, hasWaited: boolean): Open {
    const scenario = this.scenarios.get(name) ?? {
      iterations: [],
      requests: { all: 0, failed: 0 },
      others: { all: 0, failed: 0 },
      otherAddresses: new Set(),
      answers: { calls: 0, good: 0 },
      exceptions: 0,
    };
    this.scenarios.set(name, scenario);
    return {
      scenario,
      begunMs,
      hasWaited,
      requests: [],
      sessions: [],
      operations: [],
      handlerBlockedMs: 0,
      lastSessions: new Map(),
      sessionRoutes: new Map(),
    };
  }

  #check(name: string, isFailed: boolean): void {
    const tally = this.checks.get(name) ?? { all: 0, failed: 0 };
    this.checks.set(name, tally);
    add(tally, isFailed);
  }
}

function add(tally: Tally, isFailed: boolean): void {
  tally.all += 1;
  if (isFailed) tally.failed += 1;
}

/** Returns the origin of a sample, or several for a batch of named requests. If the tag `url` holds a name, it returns that name. */
function sampleOrigins({ metric, tags, metadata }: Sample): string[] {
  const [, scheme = '', address] = /^(\w+:\/\/\/?)?(?:[^/?#]*@)?([^/?#]*)/.exec(tags.url ?? '')!;
  const ofTag = scheme + address;
  const noted = metric.startsWith('http_') ? metadata.gate_addresses?.split(' ') : undefined;
  return noted === undefined || noted.includes(ofTag) ? [ofTag] : noted;
}
