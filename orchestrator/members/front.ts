/** What a backend with addresses of its own, such as Compose, tells the load. */

import type { HostPort } from '../model/routes.ts';
import type { Span } from '../model/verdict.ts';

export interface Front {
  /** The values of the script's address variables. With several sets, the virtual users are spread over them. */
  readonly values: readonly Readonly<Record<string, string>>[];
  /** Additions to k6's option `hosts`: `{ '*:8080': '127.0.0.1:20480' }`. */
  readonly hosts: Readonly<Record<string, string>>;
  /** The host names in the script that lead to the cluster. */
  readonly named: readonly string[];
  /** The other addresses in the script. They are blocked, and not redirected, also on a port that `hosts` has for all names. */
  readonly others?: readonly HostPort[];
  readonly warnings: readonly string[];
  /** Present if a service that the script calls, such as a proxy, may answer without one of the services under test. */
  readonly reception?: Reception | undefined;
}

/** The growth of a counter between two readings, per second. */
export interface Step extends Span {
  readonly rate: number;
}

/** The bytes that each container has received so far. The lists grow during the run. */
export interface Reception {
  /** The containers that the script calls. */
  readonly before: readonly (readonly Step[])[];
  /** The replicas of each tested service. */
  readonly tested: ReadonlyMap<string, readonly (readonly Step[])[]>;
  /** The service of each node, by its index. */
  readonly nodes: readonly string[];
}

interface Services extends Pick<Reception, 'nodes'> {
  readonly called: readonly string[];
  readonly tested: readonly string[];
  /** Returns a list for each replica of the service, which grows by a step each second. */
  follow(service: string): Step[][] | Promise<Step[][]>;
  /** A service in the network namespace of its proxy would be credited with all that the proxy receives. */
  sharesNetwork?(one: string, other: string): boolean;
}

/** Starts to follow the tested services, and the others that the script calls, unless it calls the only tested one and no other. */
export async function followReception({ called, tested, nodes, follow, sharesNetwork }: Services) {
  const others = called.filter((service) => !tested.includes(service));
  if (others.length === 0 && tested.length === 1) return undefined;
  const before = [...new Set(others.length > 0 ? others : called)];
  const apart = tested.filter(
    (service) => !before.some((other) => other !== service && sharesNetwork?.(other, service)),
  );
  const ofTested = await Array.fromAsync(apart, async (service) => [service, await follow(service)] as const);
  return { nodes, before: (await Array.fromAsync(before, follow)).flat(), tested: new Map(ofTested) };
}

/** Returns a function that adds a step for each reading of a counter. `readAt` is by the container's clock, and gives only its length. */
export function stepRecorder(steps: Step[]): (bytes: number, readAt: number) => void {
  let last: { readonly at: number; readonly readAt: number; readonly bytes: number } | undefined;
  return (bytes, readAt) => {
    const at = Date.now();
    if (last !== undefined && bytes >= last.bytes && readAt > last.readAt)
      steps.push({ from: last.at, to: at, rate: ((bytes - last.bytes) * 1000) / (readAt - last.readAt) });
    last = bytes > 0 ? { at, readAt, bytes } : undefined;
  };
}
