/** A made-up service of a large team: 300 routes with 150,000 series, and rules as mixins and generators write them. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Project } from './home.ts';
import { type Nodes, serve } from './nodes.ts';

const ROUTES = 300;
const REPLICAS = 5;
const LIMITS = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, '+Inf'];
/** The histograms of a route, with their further labels. No request fails. */
const REQUESTS = [200, 201, 304, 500].map((code) => ['http_request_duration_seconds', `,code="${code}"`] as const);
const STEPS = ['db_query', 'cache_lookup', 'render'].map((step) => [`${step}_duration_seconds`, ''] as const);
const RULES_OF_A_GROUP = 25;

const SCRIPT = `import http from 'k6/http';

export const options = {
  scenarios: { users: { executor: 'constant-arrival-rate', rate: 200, duration: '30s', preAllocatedVUs: 100 } },
};

export default function () {
  http.get(\`\${__ENV.BASE_URL}/api/r\${Math.floor(${ROUTES} * Math.random() ** 2)}\`);
}
`;

/** Each request is counted by some replica, as behind a load balancer. A page is kept as the text of each histogram. */
export function startTeam(): Promise<Nodes> {
  const seen = new Map<string, number[]>();
  const pages = Array.from({ length: REPLICAS }, () => new Map<string, string>());
  const observe = (replica: number, route: string, [name, more]: readonly [string, string], ...seconds: number[]) => {
    const labels = `route="${route}"${more}`;
    const key = `${replica} ${name} ${labels}`;
    const all = [...(seen.get(key) ?? []), ...seconds];
    const below = (limit: number | string) => all.filter((each) => limit === '+Inf' || each <= Number(limit)).length;
    const lines = [
      ...LIMITS.map((limit) => `${name}_bucket{${labels},le="${limit}"} ${below(limit)}`),
      `${name}_sum{${labels}} ${all.reduce((sum, each) => sum + each, 0)}`,
      `${name}_count{${labels}} ${all.length}`,
      ...(more === '' ? [] : [`http_requests_total{${labels}} ${all.length}`]),
    ];
    seen.set(key, all);
    pages[replica]!.set(key, `${lines.join('\n')}\n`);
  };
  for (const replica of pages.keys())
    for (let route = 0; route < ROUTES; route++)
      for (const histogram of [...REQUESTS, ...STEPS]) observe(replica, `/api/r${route}`, histogram);
  return serve(REPLICAS, async (replica, path) => {
    if (path === '/metrics') return [...pages[replica]!.values()].join('');
    if (!path.startsWith('/api/')) return 'ok';
    const [chosen, seconds] = [Math.floor(REPLICAS * Math.random()), 0.002 * 30 ** Math.random()];
    await delay(1000 * seconds);
    observe(chosen, path, REQUESTS[Math.floor(3 * Math.random() ** 4)]!, seconds);
    for (const step of STEPS) observe(chosen, path, step, seconds * Math.random());
    return 'ok';
  });
}

const alert = (name: string, expr: string, pending = '5m') => ({
  alert: name,
  expr,
  for: pending,
  labels: { severity: 'warning' },
  annotations: { summary: `${name}: {{ $value }}` },
});
const rate = (selector: string, range = '5m', by = 'route') => `sum by (${by}) (rate(${selector}[${range}]))`;
const errors = (matcher: string, range?: string) =>
  `${rate(`http_requests_total{${matcher},code=~"5.."}`, range)} / ${rate(`http_requests_total{${matcher}}`, range)}`;
const p99 = (buckets: string) => `histogram_quantile(0.99, ${rate(buckets, '5m', 'route, le')})`;

/** So many rules, and six on the whole service. */
export function teamProject(rules: number): Project {
  const whole = [
    { record: 'route:errors:ratio_rate5m', expr: errors('job="shop"') },
    { record: 'route:duration_seconds:p99', expr: p99('http_request_duration_seconds_bucket{job="shop"}') },
    alert('InstanceDown', 'up{job="shop"} == 0', '1m'),
    alert('AnyRouteFails', 'route:errors:ratio_rate5m > 0.2'),
    alert('AnyRouteSlow', 'route:duration_seconds:p99 > 5'),
    alert('NoTraffic', `${rate('http_requests_total', '5m', 'job')} < 1`),
  ];
  const groups = Array.from({ length: rules / RULES_OF_A_GROUP }, (_, group) => ({
    name: `team-${group}`,
    rules: [...burnRates(group), ...[0, 1, 2, 3].flatMap((place) => routeRules(4 * group + place))],
  }));
  const criteria = [{ alert: 'others', expect: 'silent', stretch: 'auto' }];
  return { groups: [{ name: 'service', rules: whole }, ...groups], script: SCRIPT, length: 30, criteria };
}

function routeRules(number: number): object[] {
  const route = `route="/api/r${number}"`;
  const queries = (part: string) => rate(`db_query_duration_seconds_${part}{${route}}`);
  return [
    { record: `r${number}:db_query_seconds:mean5m`, expr: `${queries('sum')} / ${queries('count')}` },
    alert(`R${number}QueriesSlow`, `r${number}:db_query_seconds:mean5m > 0.5`, '10m'),
    alert(`R${number}Fails`, `${errors(route)} > 0.05`),
    alert(`R${number}Slow`, `${p99(`http_request_duration_seconds_bucket{${route}}`)} > 1`, '10m'),
  ];
}

/** All objectives record the same names, and differ in a label. */
function burnRates(number: number): object[] {
  const slo = `checkout-${number}`;
  const above = (factor: number, ...ranges: string[]) =>
    ranges.map((range) => `slo:errors:ratio_rate${range}{slo="${slo}"} > ${factor} * 0.001`).join(' and ');
  return [
    ...['5m', '30m', '1h', '2h', '6h', '1d', '3d'].map((range) => ({
      record: `slo:errors:ratio_rate${range}`,
      expr: errors(`route="/api/r${number}"`, range),
      labels: { slo },
    })),
    alert(`Slo${number}BurnsFast`, `(${above(14.4, '5m', '1h')}) or (${above(6, '30m', '6h')})`, '2m'),
    alert(`Slo${number}BurnsSlowly`, `(${above(3, '2h', '1d')}) or (${above(1, '6h', '3d')})`, '1h'),
  ];
}
