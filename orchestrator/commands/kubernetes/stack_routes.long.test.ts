// @needs quiet-machine amtool

/** The generated Helm values, read by the real `amtool`. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { obtain } from '../../../tools/obtain.ts';
import { rulesYaml } from '../../inputs/rules/file.ts';
import { root } from '../testing/command_line.ts';

const FILE = join(root, 'deploy/kubernetes/monitoring/alertmanager.values.yaml');

test('Alertmanager routes by the Helm values', async () => {
  const amtool = (await obtain(['amtool'])).get('amtool')!.path;
  const folder = mkdtempSync(join(tmpdir(), 'values-'));
  const config = join(folder, 'alertmanager.yml');
  writeFileSync(config, rulesYaml(parse(readFileSync(FILE, 'utf8')).alertmanager.config));
  const receiverOf = (labels: string) => {
    const words = ['config', 'routes', 'test', `--config.file=${config}`, ...labels.split(' ')];
    return spawnSync(amtool, words, { encoding: 'utf8' }).stdout.trim();
  };
  const alerts = ['system=kv route=page', 'system=kv route=ci severity=critical', 'system=kv', 'severity=critical'];
  const receivers = alerts.map(receiverOf);
  rmSync(folder, { recursive: true });
  expect(receivers).toEqual(['pager', 'ci', 'ticket', 'null']);
});
