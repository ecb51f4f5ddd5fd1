import { createMetrics } from '../../../../basics/metrics.ts';

/** Returns metrics, and a function that lists the series of one of them by the names of the member and its peer, such as `api>db`. */
export function scrapedMetrics() {
  const metrics = createMetrics({ info: { system: 's', node: 'n', version: '1' }, runtime: false });
  const scrape = async (name: string): Promise<Record<string, number>> => {
    const series = new RegExp(`^gameday_${name}\\{member="(.*?)",group=".*?"(?:,peer="(.*?)".*)?\\} (.*)`, 'gm');
    const found = [...(await metrics.exposition()).body.matchAll(series)];
    return Object.fromEntries(
      found.map(([, member, peer, value]) => [peer ? `${member}>${peer}` : member, Number(value)]),
    );
  };
  return { metrics, scrape };
}
