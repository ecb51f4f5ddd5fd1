/** Serves the live page of a standing cluster until it is ended by a signal. `standing_page.ts` prepares its directory. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { recallSecrets } from '../../files/secret_digests.ts';
import { RUN_FILES } from '../../model/record.ts';
import { PromApi } from '../../programs/prometheus/api.ts';
import { AlertWatch, ANSWER_MS } from './alert_watch.ts';
import { faultsByHand } from './faults_by_hand.ts';
import { LivePage } from './server.ts';
import { SETTINGS_FILE, type StandingPageSettings } from './standing_page.ts';
import { watchedRules } from './subject.ts';
import { trafficOfNodes } from './traffic.ts';

const { directory = '.' } = parseArgs({ options: { directory: { type: 'string' } } }).values;
const settings = JSON.parse(readFileSync(join(directory, SETTINGS_FILE), 'utf8')) as StandingPageSettings;
recallSecrets(directory);
const page = new LivePage({
  ...settings.subject,
  traffic: trafficOfNodes(settings.manifest),
  faults: () => faultsByHand(directory),
});
const api = new PromApi(settings.prometheusUrl, { timeoutMs: ANSWER_MS });
const { offsetMs, intervalMs } = await watchedRules(join(directory, RUN_FILES.prometheus, 'prometheus.yml'));
const alerts = new AlertWatch({ api, offsetMs, intervalMs, from: Date.now(), onStep: () => page.publish() });
page.monitor({ api, alerts });
await page.start(settings.port);
await alerts.follow();
