/** What grows in a run under way, as `run/growth_watch.ts` exports it, and when it reaches its limit. */
import { formatSeconds, formatValue } from '../../model/format.ts';
import type { Entry } from '../../print/live_data.ts';
import type { Monitoring } from './subject.ts';

const PREFIX = 'gameday_member_';

/** The unit of each resource, and the series from which its room follows. Of a disk, the room itself is known. */
const RESOURCES: Readonly<Record<string, { readonly unit: string; readonly limit: string; readonly used?: string }>> = {
  memory: { unit: 'bytes', limit: 'memory_limit_bytes', used: 'memory_bytes' },
  descriptors: { unit: 'short', limit: 'max_fds', used: 'open_fds' },
  threads: { unit: 'short', limit: 'max_threads', used: 'threads' },
  disk: { unit: 'bytes', limit: 'disk_free_bytes' },
};

const LISTED_MAX = 5;
/** A limit that is further away than this is no cause for alarm, and is given in days. */
const NEAR_SECONDS = 2 * 86_400;

/** Returns an entry for each resource that grows, the nearest limit first. */
export async function growthEntries(api: Monitoring['api']): Promise<Entry[]> {
  const growing = await api.query(`${PREFIX}growth_per_second > 0`);
  if (growing.length === 0) return [];
  const levels = await api.query(`{__name__=~"${PREFIX}.+"}`);
  const found = growing.flatMap(({ labels: { member = '', resource = '' }, value: perSecond }) => {
    const known = RESOURCES[resource];
    if (known === undefined) return [];
    const levelOf = (name: string) =>
      levels.find(({ labels }) => labels.__name__ === PREFIX + name && labels.member === member)?.value;
    const limit = levelOf(known.limit) ?? Number.POSITIVE_INFINITY;
    const seconds = Math.max(0, limit - ((known.used && levelOf(known.used)) || 0)) / perSecond;
    return { name: `${member}: ${resource}`, pace: formatValue(60 * perSecond, known.unit), seconds };
  });
  return found
    .sort((a, b) => a.seconds - b.seconds || 0)
    .slice(0, LISTED_MAX)
    .map(({ name, pace, seconds }) => ({
      name,
      tone: seconds < NEAR_SECONDS ? 'unsure' : 'plain',
      badge: 'grows',
      when: `by ${pace} a minute`,
      text: Number.isFinite(seconds) ? `It will reach its limit in ${timeText(seconds)}.` : '',
    }));
}

function timeText(seconds: number): string {
  if (seconds >= NEAR_SECONDS) return `${formatValue(Math.round(seconds / 86_400), 'none')} days`;
  return formatSeconds(seconds < 120 ? Math.round(seconds) : 60 * Math.round(seconds / 60));
}
