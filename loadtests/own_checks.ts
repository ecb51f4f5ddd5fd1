/** Keeps a script's own checks readable when a run ends its load early. `orchestrator/programs/k6/entry.ts` loads this. */
import execution from 'k6/execution';
import { Gauge } from 'k6/metrics';
import type { Options } from 'k6/options';

const DEFAULT_TAGS =
  'proto subproto status method url name group check error error_code tls_version scenario service expected_response';

/** It is 1 while teardown() runs. `orchestrator/verdict/evidence/own_checks.ts` has the same name. */
const inTeardown = new Gauge('gameday_in_teardown');

/** Returns the system tags with which each sample names its iteration. The two are metadata, and make no series. */
export function withIterations(options: Options | undefined): string[] {
  return [...new Set([...(options?.systemTags ?? DEFAULT_TAGS.split(' ')), 'vu', 'iter'])];
}

/** A k6 that was asked to stop runs teardown(), but reports neither its exception nor its timeout. */
export async function watchTeardown(teardown: ((data: unknown) => unknown) | undefined, data: unknown): Promise<void> {
  if (teardown === undefined) return;
  inTeardown.add(1);
  try {
    await teardown(data);
  } catch (error) {
    execution.test.fail(`teardown() threw ${error}`);
  }
  inTeardown.add(0);
}
