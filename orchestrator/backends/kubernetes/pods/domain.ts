import { readFileSync } from 'node:fs';
import { GamedayError } from '../../../model/error.ts';

/** The domain of the services in this pod's namespace, such as `gameday.svc.cluster.local`. @throws KUBERNETES */
export function serviceDomain(resolverConfiguration = readFileSync('/etc/resolv.conf', 'utf8')): string {
  const [, domain] = /^search\s+([^.\s]+\.svc\.\S+?)\.?(\s|$)/m.exec(resolverConfiguration) ?? [];
  if (domain !== undefined) return domain;
  throw new GamedayError(
    'KUBERNETES',
    'cannot find the other pods: the cluster has no DNS for its services, such as CoreDNS',
  );
}
