/** Evidence that a service behind a proxy got load. A proxy may answer every request by itself. */

import { grouped } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import type { RunRecord } from '../../model/record.ts';
import { type ReceivedRate, routeOf } from '../../model/routes.ts';
import type { Traffic } from '../traffic.ts';
import { missing, type RawFinding, shown } from './inputs.ts';
import { sum } from './requests.ts';

/** If this share of the requests went straight to the tested services, k6's own counts are the evidence. */
const DIRECT_MIN = 0.1;
/** From this share of the requests on, the script's own calls may explain that a service took in more. */
const CALLED_MIN = 0.01;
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
  const { tested = [], intakes: received = [] } = record.routes ?? {};
  const called = requestsByService(record, traffic).map(({ service }) => service);
  return tested.filter((name) => {
    const own = received.filter(({ service }) => service === name);
    return !called.includes(name) && own.length > 0 && !own.some(hasGrown);
  });
}

export function receivedFindings(record: RunRecord, traffic: Traffic): RawFinding[] {
  const { routes, faults } = record;
  if (routes === undefined) return [];
  const { tested, intakes: received } = routes;
  const rows = requestsByService(record, traffic);
  const idle = idleServices(record, traffic);
  const ofIdle = idle.length === 0 ? [] : [shown(`there is no sign of load on ${listText(idle)}`)];
  const takes = (services: readonly string[], share: number) =>
    sum(rows.filter(({ service }) => services.includes(service))) >= sum(rows) * share;
  const before = [...new Set(rows.map(({ service }) => service))].filter((service) => !tested.includes(service));
  const uncalled = tested.filter((name) => !takes([name], CALLED_MIN));
  // Requests that go straight to one service say nothing of another, which the script reaches only through a proxy.
  const hidden = uncalled.filter((name) =>
    before.some((proxy) => takes([proxy], DIRECT_MIN) && routes.behind?.[proxy]?.includes(name)),
  );
  const isDirect = takes(tested, DIRECT_MIN) || (received === undefined && !takes(before, 1));
  if (isDirect && hidden.length === 0) return ofIdle;
  const awaited = hidden.length > 0 && uncalled.length < tested.length ? hidden : tested;
  const proxies = listText(before);
  const field = `\`${record.kubernetes ? 'kubernetes' : 'compose'}.tested\``;
  const signs = awaited.flatMap((name) => received?.find((each) => each.service === name && hasGrown(each)) ?? []);
  if (signs.length > 0) return [shown(`behind ${proxies}, ${listText(signs.map(rateText))}`), ...ofIdle];
  const measured = awaited.flatMap((name) => received?.findLast(({ service }) => service === name) ?? []);
  const remedy = record.kubernetes
    ? 'give its image `sh`, `cat` and `sleep`, with which a run reads the received bytes'
    : `name the service that the script tests in ${field}`;
  if (measured.length === 0)
    return [
      missing(
        `the requests went to ${proxies}, and nothing shows whether they reached ${listText(awaited)}: ${remedy}, ` +
          'keep a few seconds of the load and of `settle` free of faults, or export a request counter from the service',
      ),
    ];
  const calm =
    faults.length === 0 ? '' : '; only the load outside faults counts, so the first fault may have to start later';
  return [
    missing(
      `${proxies} answered, but there is no sign that the load reached ${listText(awaited)} (${listText(measured.map(rateText))}): ` +
        `let the script use a host name and a path that ${proxies} passes on and does not cache, or name the services that it tests in ${field}${calm}`,
    ),
  ];
}

function hasGrown({ unit, loaded, idle, noise }: ReceivedRate): boolean {
  return loaded - idle > noise + GROWTH_MIN[unit] + idle * GROWTH_MIN.share;
}

function rateText({ service, unit, loaded, idle }: ReceivedRate): string {
  const rate = (value: number) => grouped(Number(value.toPrecision(2)));
  // A service may count each request in several metrics, so their sum is no number of requests.
  const what = unit === 'bytes' ? `received ${rate(loaded)} bytes` : `raised its request counters by ${rate(loaded)}`;
  return `${service} ${what}/s under load and ${rate(idle)} when idle`;
}
