/** The Helm values that give kube-prometheus-stack the routes of `alerts/alertmanager.yml`. `REWRITE=1` writes them again. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { rulesYaml } from '../../inputs/rules/file.ts';
import { root } from '../testing/command_line.ts';

const FILE = join(root, 'deploy/kubernetes/monitoring/alertmanager.values.yaml');
const SECRET = 'gameday-receivers';
const HEAD = `# Values for the chart kube-prometheus-stack, generated from alerts/alertmanager.yml. They replace the chart's routes, receivers and
# inhibitions. Alerts with the label \`system\` take Gameday's routes; the others, such as Watchdog, notify nobody, as in the chart.
# The Secret ${SECRET} must have the URL of a webhook in each of the keys pager.url, ticket.url and ci.url.
`;

test('the values are current', () => {
  const source = readFileSync(join(root, 'alerts/alertmanager.yml'), 'utf8');
  // The operator mounts each Secret of `secrets` in this folder.
  const mounted = source.replaceAll('/etc/alertmanager/', `/etc/alertmanager/secrets/${SECRET}/`);
  const { route, inhibit_rules, receivers } = parse(mounted, { merge: true });
  const config = {
    route: { receiver: 'null', routes: [{ matchers: ['system!=""'], ...route }] },
    inhibit_rules,
    receivers: [{ name: 'null' }, ...receivers],
  };
  const text = HEAD + rulesYaml({ alertmanager: { alertmanagerSpec: { secrets: [SECRET] }, config } });
  if (process.env.REWRITE) writeFileSync(FILE, text);
  expect(readFileSync(FILE, 'utf8')).toBe(text);
});
