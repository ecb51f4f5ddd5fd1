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
}
