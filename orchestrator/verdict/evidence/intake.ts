/** Evidence that a service behind a proxy got load. A proxy may answer every request by itself. */
import { grouped } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import type { Finding, Intake, RunRecord } from '../../model/index.ts';
import { routeOf } from '../../model/index.ts';
import type { Traffic } from '../traffic.ts';
import { missing, shown } from './inputs.ts';
import { sum } from './requests.ts';

/** If this share of the requests went straight to the tested services, k6's own counts are the evidence. */
const DIRECT_MIN = 0.1;
/** The least growth per second that counts. It is about one request in five seconds, or this share of the idle rate. */
const GROWTH_MIN = { bytes: 50, requests: 0.2, share: 0.05 };

function requestsByService({ routes }: RunRecord, { requests }: Traffic) {
  return requests.flatMap(({ address = '', all }) => {
    const service = routeOf(routes, address)?.service;
    return service === undefined || all === 0 ? [] : [{ service, all }];
  });
}

/** Returns the tested services that the script did not call, and that took in no more under load than after it. */
export function idleServices(record: RunRecord, traffic: Traffic): string[] {
  const { tested = [], intakes = [] } = record.routes ?? {};
  const called = requestsByService(record, traffic).map(({ service }) => service);
  return tested.filter((name) => {
    const own = intakes.filter(({ service }) => service === name);
    return !called.includes(name) && own.length > 0 && !own.some(hasGrown);
  });
}

export function intakeFindings(record: RunRecord, traffic: Traffic): Finding[] {
  const { routes, faults } = record;
  if (routes === undefined) return [];
  const { tested, intakes } = routes;
  const rows = requestsByService(record, traffic);
  const idle = idleServices(record, traffic);
  const ofIdle = idle.length === 0 ? [] : [shown(`there is no sign of load on ${listText(idle)}`)];
  const before = rows.filter(({ service }) => !tested.includes(service));
  const direct = sum(rows) - sum(before);
  if (direct >= sum(rows) * DIRECT_MIN || (direct > 0 && intakes === undefined)) return ofIdle;
  const proxies = listText([...new Set(before.map(({ service }) => service))]);
  const signs = tested.flatMap((name) => intakes?.find((each) => each.service === name && hasGrown(each)) ?? []);
  if (signs.length > 0) return [shown(`behind ${proxies}, ${listText(signs.map(intakeText))}`), ...ofIdle];
  const measured = tested.flatMap((name) => intakes?.findLast(({ service }) => service === name) ?? []);
  if (measured.length === 0)
    return [
      missing(
        `the requests went to ${proxies}, and nothing shows whether they reached ${listText(tested)}: name the service that ` +
          'the script calls in `compose.entry`, leave some seconds of load and of `settle` without a fault, or let the service count its requests',
      ),
    ];
  const calm =
    faults.length === 0 ? '' : '; only the load outside faults counts, so the first fault may have to start later';
  return [
    missing(
      `${proxies} answered, but there is no sign that the load reached ${listText(tested)} (${listText(measured.map(intakeText))}): ` +
        `let the script use a host name and a path that ${proxies} passes on and does not cache, or name the service that it tests in \`compose.services\`${calm}`,
    ),
  ];
}

function hasGrown({ unit, loaded, idle, noise }: Intake): boolean {
  return loaded - idle > noise + GROWTH_MIN[unit] + idle * GROWTH_MIN.share;
}

function intakeText({ service, unit, loaded, idle }: Intake): string {
  const rate = (value: number) => grouped(Number(value.toPrecision(2)));
  return `${service} ${unit === 'bytes' ? 'received' : 'counted'} ${rate(loaded)} ${unit}/s under load and ${rate(idle)} when idle`;
}
