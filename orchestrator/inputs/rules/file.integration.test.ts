// @needs prometheus

/** Rule files mean here what they mean to Prometheus: both read the same text. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { obtain } from '../../../tools/obtain.ts';
import { parsePrometheusDuration } from '../../model/duration.ts';
import { startPrometheus } from '../../programs/prometheus/server.ts';
import { readRuleFile } from './file.ts';

const TEXT = `
groups:
  - name: odd
    interval: 1d
    limit: 1_0
    labels: &base { release: 1.10, team: ~ }
    rules:
      - &first
        alert: Values
        expr: up{job="a"} > 5.
        for: 1m30s
        keep_firing_for: 0
        labels:
          <<: *base
          priority: 1
          pager: yes
          day: 2026-01-31
          time: 12:30:00
          octal: 0o17
          flag: !!str on
          quantile: 0.90
          quoted: "~"
          none:
        annotations: { panel: 0x1F, empty: "", summary: "{{ $value | humanize }}", text: 'it''s # no comment' }
      - { <<: [{ for: 5m }, *first], alert: Merged, labels: *base }
      - record: quantile:up
        expr: quantile(0.9, up)
        labels: { quantile: 0.90 }
`;

interface Answer {
  readonly data: {
    readonly groups: readonly {
      readonly name: string;
      readonly interval: number;
      readonly limit: number;
      readonly rules: readonly {
        readonly name: string;
        readonly duration?: number;
        readonly keepFiringFor?: number;
        readonly labels?: object;
        readonly annotations?: object;
      }[];
    }[];
  };
}

/** A label without a value is none. */
function filled(texts: object = {}): object {
  return Object.fromEntries(Object.entries(texts).filter(([, text]) => text !== ''));
}

test('names, durations, labels and annotations are those that Prometheus serves', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'gameday-rule-file-'));
  writeFileSync(join(directory, 'odd.yml'), TEXT);
  writeFileSync(join(directory, 'prometheus.yml'), 'rule_files: [odd.yml]\n');
  const prometheus = await startPrometheus({
    binary: (await obtain(['prometheus'])).get('prometheus')!.path,
    mode: 'run',
    directory: join(directory, 'tsdb'),
    configFile: join(directory, 'prometheus.yml'),
    logFile: join(directory, 'prometheus.log'),
  });
  try {
    const { data } = (await (await fetch(`${prometheus.url}/api/v1/rules`)).json()) as Answer;
    const seconds = (text = '0') => parsePrometheusDuration(text)! / 1000;
    const served = data.groups.map(({ name, interval, limit, rules }) => ({
      name,
      interval,
      limit,
      rules: rules.map(({ name: rule, duration = 0, keepFiringFor = 0, labels, annotations }) => ({
        rule,
        duration,
        keepFiringFor,
        labels: filled(labels),
        annotations: filled(annotations),
      })),
    }));
    const read = readRuleFile({ name: 'odd.yml', text: TEXT }).groups.map(
      ({ name, interval, limit, rules, labels }) => ({
        name,
        interval: seconds(interval),
        limit,
        rules: rules.map((rule) => ({
          rule: rule.alert ?? rule.record,
          duration: seconds(rule.for),
          keepFiringFor: seconds(rule.keep_firing_for),
          labels: filled({ ...labels, ...rule.labels }),
          annotations: filled(rule.annotations),
        })),
      }),
    );
    expect(read).toEqual(served);
  } finally {
    await prometheus.stop();
    rmSync(directory, { recursive: true });
  }
});
