/** Writes proposed rules into a home, with their tests, drills and runbooks. It overwrites nothing. */

import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { makeFolder } from '../files/data_directory.ts';
import { noteWritten } from '../files/housekeeping.ts';
import { rulesYaml } from '../inputs/rules/file.ts';
import { scenarioFolder } from '../inputs/scenario/folders.ts';
import { isBelow } from '../inputs/system_files.ts';
import { GamedayError } from '../model/error.ts';
import { RUNBOOKS } from '../model/runbook_text.ts';
import { drillOf } from './drill.ts';
import { testOf } from './promtool_test.ts';
import { type Proposal, type Proposals, recordingsOf } from './propose.ts';
import { caveatsOf } from './result.ts';
import { runbookOf } from './runbook.ts';

/** The files have a folder of their own, so that no pattern in the team's `rule_files` takes them unseen. */
export const RULES_FILE = 'proposed-alerts/rules.yml';
const TESTS_FILE = 'proposed-alerts/rules.test.yml';

const TESTS_HEAD = `# promtool test rules ${posix.basename(TESTS_FILE)}\n`;

export interface Written {
  /** Relative to the home. */
  readonly paths: readonly string[];
  /** The drills and runbooks that existed, and have stayed as they were. */
  readonly kept: readonly string[];
  /** The alerts without a test, and those without a drill. */
  readonly untested: readonly string[];
  readonly undrilled: readonly string[];
}

/** @throws USAGE if an earlier proposal is in the way */
export function refuseOverwriting(home: string): void {
  const existing = [RULES_FILE, TESTS_FILE].find((path) => existsSync(join(home, path)));
  if (existing !== undefined)
    throw new GamedayError(
      'USAGE',
      `nothing was written, since ${join(home, existing)} exists: move the rules that you keep into your own files, and delete its folder`,
    );
}

export function writeProposals(proposals: Proposals, home: string, promtool: string): Written {
  refuseOverwriting(home);
  const { rules, records } = proposals;
  const { files: folders } = records.at(-1)!;
  // The record may come from elsewhere.
  const inHome = (folder: string, otherwise: string) =>
    isBelow(home, join(home, folder, 'file')) ? folder : otherwise;
  const runbooks = inHome(folders.runbooks ?? RUNBOOKS, RUNBOOKS);
  const scenarios = inHome(scenarioFolder(folders), scenarioFolder());
  const parts = rules.map((proposal) => {
    const { rule } = proposal;
    const drill = rule.annotations?.drill === undefined ? drillOf(proposal, records, home) : undefined;
    const runbook = posix.join(runbooks, `${rule.alert.replaceAll(/[^\w.-]/g, '_')}.md`);
    const hasRunbook = rule.annotations?.runbook_url !== undefined;
    const annotations = { runbook_url: runbook, ...(drill && { drill: drill.name }), ...rule.annotations };
    const files = [
      ...(drill ? [[posix.join(scenarios, `${drill.name}.yaml`), drill.text] as const] : []),
      ...(hasRunbook ? [] : [[runbook, runbookOf(proposal, drill !== undefined)] as const]),
    ];
    return { ...proposal, rule: { ...rule, annotations: { ...rule.annotations, ...annotations } }, files };
  });
  const tested = parts.filter((proposal) => passesItsTest(proposal, promtool));
  const all = new Map([
    [
      RULES_FILE,
      ['Proposed by Gameday.', ...caveatsOf(proposals)].map((line) => `# ${line}\n`).join('') + rulesText(parts),
    ],
    ...(tested.length > 0 ? [[TESTS_FILE, testsText(tested)] as const] : []),
    ...parts.flatMap(({ files }) => files),
  ]);
  const { kept = [], paths = [] } = Object.groupBy(all.keys(), (path) =>
    existsSync(join(home, path)) ? 'kept' : 'paths',
  );
  for (const path of paths) {
    makeFolder(dirname(join(home, path)));
    writeFileSync(join(home, path), all.get(path)!, { flag: 'wx' });
    noteWritten(join(home, path));
  }
  const namesOf = (some: readonly Proposal[]) => some.map(({ rule }) => rule.alert);
  return {
    paths,
    kept,
    untested: namesOf(parts.filter((proposal) => !tested.includes(proposal))),
    undrilled: namesOf(parts.filter(({ rule }) => rule.annotations.drill === undefined)),
  };
}

function rulesText(proposals: readonly Proposal[]): string {
  const rules = proposals.map(({ rule: { labels = {}, annotations, ...rule } }) => ({
    ...rule,
    ...(Object.keys(labels).length > 0 && { labels }),
    annotations,
  }));
  return rulesYaml({ groups: [{ name: 'proposed', rules: [...recordingsOf(proposals), ...rules] }] });
}

function testsText(proposals: readonly Proposal[]): string {
  const tests = proposals.map(testOf);
  return TESTS_HEAD + rulesYaml({ rule_files: [posix.basename(RULES_FILE)], evaluation_interval: '1m', tests });
}

/** A rule of the team may need more than the few series of a generated test. */
function passesItsTest(proposal: Proposal, promtool: string): boolean {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'gameday-proposal-'));
  const [rules, tests] = [RULES_FILE, TESTS_FILE].map((path) => join(folder.path, posix.basename(path)));
  writeFileSync(rules!, rulesText([proposal]));
  writeFileSync(tests!, testsText([proposal]));
  return spawnSync(promtool, ['test', 'rules', tests!], { stdio: 'ignore' }).status === 0;
}
