import { expect, test } from '@jest/globals';
import { parseRules } from './rule_set.ts';
import { shortRangeOfNodes } from './short_range.ts';

const text = `
groups:
  - name: g
    rules:
      - { record: 'sent:rate', expr: 'rate(sent_total[10s])' }
      - { alert: Short, expr: 'rate(sent_total[19s]) > 1' }
      - { alert: Recorded, expr: 'sent:rate > 1' }
      - { alert: Long, expr: 'rate(sent_total[20s]) > 1' }
      - { alert: Instant, expr: 'up{node!=""} == 0' }
      - { alert: OfClients, expr: 'rate(k6_operations_total[5s]) > 1 or max_over_time(gameday_phase[2s]) > 1' }
`;
const rules = parseRules([{ name: 'rules/g.yml', text }], 1000);
const short = (name: string, intervalMs: number) => shortRangeOfNodes(rules.alerts.get(name)![0]!, rules, intervalMs);

test('an alert that looks back for less than four scrapes of the nodes is told what it needs', () => {
  expect(short('Short', 5000)).toMatch(/^Short reads `sent_total\[19s\]`, .* every 5 s: .* \(20 s\)/);
  expect(short('Recorded', 5000)).toMatch(/^sent:rate reads `sent_total\[10s\]`/);
  for (const name of ['Long', 'Instant', 'OfClients']) expect(short(name, 5000)).toBeNull();
  expect(short('Short', 1000)).toBeNull();
});
