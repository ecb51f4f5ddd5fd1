/** Says what the clients saw of an incident. Pure. */
import { counted } from '../../../basics/counted.ts';
import { STRIKE_MS, shareText } from '../clients.ts';
import { formatDuration } from '../duration.ts';
import { shown } from '../requests/names.ts';
import type { Span } from '../verdict.ts';
import type { Route } from './counts.ts';
import type { Incident } from './incident.ts';
import { clientRoutes, countsIn, type Timeline } from './timeline.ts';
import type { Trouble } from './troubles.ts';

const GRAVEST_FIRST = ['no answers', 'errors', 'slowness'] as const;
const ROUTES_MAX = 10;

/** @param wanted the time whose requests give the figures, if they show the troubles */
export function describe(
  timeline: Timeline,
  troubles: readonly Trouble[],
  wanted: Span,
): Pick<Incident, 'symptoms' | 'text' | 'routes'> {
  const symptoms = GRAVEST_FIRST.filter((symptom) => troubles.some((trouble) => trouble.symptom === symptom));
  const isTelling = troubles.some(({ measure }) => (measure?.(wanted).bad ?? 0) >= 1);
  const span = isTelling ? wanted : { from: troubles[0]!.from - STRIKE_MS / 2, to: wanted.to };
  const badOf = ({ measure }: Trouble) => measure?.(span).bad ?? 0;
  const ordered = troubles.toSorted(
    (one, other) =>
      GRAVEST_FIRST.indexOf(one.symptom) - GRAVEST_FIRST.indexOf(other.symptom) ||
      Number(one.route?.kind === 'check') - Number(other.route?.kind === 'check') ||
      badOf(other) - badOf(one),
  );
  const routes = [...new Set(ordered.flatMap(({ route }) => (route ? shown(route.name) : [])))].slice(0, ROUTES_MAX);
  const gravest = ordered.filter(({ symptom }) => symptom === symptoms[0]);
  return { symptoms, text: textOf(timeline, gravest, span), routes };
}

/** Names a route only if the others were spared. */
function textOf(timeline: Timeline, troubles: readonly Trouble[], span: Span): string {
  const all = clientRoutes(timeline);
  const struck = [...new Set(troubles.flatMap(({ route }) => route ?? []))];
  const ofClients = struck.filter((route) => all.includes(route));
  const isOfAll = troubles.some(({ route }) => route === undefined);
  const hasOthers = new Set(all.map(({ name }) => name)).size > 1;
  const isNamed = isOfAll ? hasOthers && ofClients.length === 1 : hasOthers || ofClients.length === 0;
  const route: Route | undefined = isNamed ? (ofClients[0] ?? struck[0]) : undefined;
  const noun = all[0]?.kind === 'check' ? 'checks' : timeline.counted;
  const subject = route === undefined ? `the ${noun}` : shown(route.name);
  const routes = route === undefined ? all : [route];
  const { symptom, from } = troubles[0]!;
  if (symptom === 'no answers') {
    const { unanswered } = countsIn(timeline, routes, { from: from - 2000, to: Number.POSITIVE_INFINITY });
    const waiting = unanswered > 0 ? `, and ${counted(Math.round(unanswered), 'request')} kept waiting` : '';
    return `no ${route === undefined ? 'request' : subject} was answered any more${waiting}`;
  }
  const { started, served, unanswered, longestSeconds } = countsIn(timeline, routes, span);
  const measured = troubles.filter(({ measure }) => measure !== undefined);
  const share = (measured.find((each) => each.route === route) ?? measured[0])?.measure?.(span);
  if (symptom === 'errors') {
    const { all: of, bad } = share?.bad ? share : { all: started, bad: started - served };
    if (bad === 0) return `${subject} failed`;
    return `${shareText(bad, of)} of ${subject} ${unanswered > bad / 2 ? 'were never answered' : 'failed'}`;
  }
  const longest = formatDuration(1000 * Math.max(longestSeconds, share ? 0 : (troubles[0]!.to - from) / 1000));
  if (!share?.bad) return `${subject} waited for up to ${longest}`;
  return `${shareText(share.bad, share.all)} of ${subject} took much longer than before, up to ${longest}`;
}
