/** What a ready-made workload (`loadtests/workloads/`) asks of a scenario and its manifest. */
import type { SystemManifest } from '../../../kit/system.ts';
import { WORKLOADS, workloadNamed } from '../../../loadtests/workloads/list.ts';
import { type Problem, suggestion } from '../../model/problems.ts';
import type { LoadPlan } from '../../model/scenario.ts';
import { entriesAtBridge } from '../../programs/bridge_api.ts';
import type { CheckInput } from './check_input.ts';

/** The script of all workloads, under Gameday's own `loadtests/`. */
export const WORKLOAD_SCRIPT = 'workloads/main.ts';

/** The manifest with the checkers of the load's workload, if it has one. */
export function withWorkloadCheckers(manifest: SystemManifest, name: string | undefined): SystemManifest {
  const workload = workloadNamed(name);
  if (workload === undefined || manifest.connect === undefined) return manifest;
  return { ...manifest, checkers: { ...manifest.checkers, model: workload.model, readAll: entriesAtBridge } };
}

/** What only a script can count, because it knows what it wrote last. */
const COUNTED_BY_SCRIPTS = ['k6_stale_reads_total', 'k6_duplicate_writes_total'];

/** Why a rule that needs these metrics can never be decided under the load's workload; undefined when it may be. */
export function neverCounted(metrics: readonly string[], { workload }: LoadPlan): string | undefined {
  const metric = workload && metrics.find((each) => COUNTED_BY_SCRIPTS.includes(each));
  return metric && `it needs ${metric}, but the workload ${workload} leaves that to the checkers`;
}

export function* workloadProblems({ scenario, manifest, at }: CheckInput): Iterable<Problem> {
  const { workload: name, readShare } = scenario.load;
  if (name === undefined) return;
  if (manifest.connect === undefined)
    yield at.problem(
      ['load', 'workload'],
      `a workload needs \`connect\` in the manifest, and ${manifest.name} has none: add it, or name a k6 script with \`script\``,
    );
  const workload = workloadNamed(name);
  if (workload === undefined) {
    const names = WORKLOADS.map((each) => each.name);
    const expected = `expected ${names.join(' or ')}${suggestion(name, names)}`;
    yield at.problem(['load', 'workload'], `unknown workload "${name}": ${expected}`);
    return;
  }
  if (Object.values(workload.kinds).some(({ isRead }) => isRead)) return;
  const noReads = `the workload ${name} makes no reads during the load`;
  if (readShare !== undefined) yield at.problemOfName(['load', 'read_share'], `${noReads}: leave \`read_share\` out`);
  for (const objective of Object.keys(scenario.objectives).filter((each) => /^read_p\d+$/.test(each)))
    yield at.problemOfName(['objectives', objective], `${noReads}: leave "${objective}" out`);
}
