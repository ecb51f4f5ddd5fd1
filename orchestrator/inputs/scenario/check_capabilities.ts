/** Checks that the place and the manifest allow all that a scenario asks for. */

import { type Feature, refusalText, supports, whyNot, whyNotInjected } from '../../model/capabilities.ts';
import { waitsForCall } from '../../model/crash_points.ts';
import { changedParameters, type WithValues } from '../../model/parameters.ts';
import type { Problem } from '../../model/problems.ts';
import type { Check, CheckInput } from './check_input.ts';
import type { Path } from './document.ts';
import { missingFor, supportedFaults } from './fault_support.ts';

export const CAPABILITY_CHECKS: readonly Check[] = [faults, clientCuts, previousRelease, parameters];

function* faults(input: CheckInput): Iterable<Problem> {
  const { scenario, manifest, place, at } = input;
  for (const [index, fault] of scenario.faults.entries()) {
    const { name, kind, when } = fault;
    const path = ['faults', index, kind];
    const subject = `the fault "${name}"`;
    const reason = whyNotInjected(place, kind, manifest);
    const missing = missingFor(kind, manifest, place);
    // The place comes first, since no change of the manifest would help.
    if (reason !== undefined) {
      yield at.problemOfName(path, refusalText(place, scenario, `${subject} is of the kind ${kind}: ${reason}`));
    } else if (missing !== undefined) {
      const why = kind === 'stall' ? ': only proxies inject it, network namespaces do not' : '';
      yield at.problemOfName(
        path,
        `${manifest.name} does not support the fault "${kind}", which needs ${missing} in its manifest${why}. It supports ${supportedFaults(manifest, place).join(', ')}`,
      );
    } else if (waitsForCall(fault)) yield* need('crashPoints', `${subject} waits for a call`, path, input);
    if (fault.sidecar !== undefined) yield* need('sidecars', `${subject} targets a sidecar`, path, input);
    if (when?.event.type === 'log')
      yield* need('logLines', `${subject} waits for a log line`, ['faults', index, 'when'], input);
  }
}

function* clientCuts(input: CheckInput): Iterable<Problem> {
  const { faults } = input.scenario;
  for (const [index, { name, parameters }] of faults.entries()) {
    if (!parameters.clients) continue;
    const path = ['faults', index, 'clients'];
    yield* need('clientCuts', `the fault "${name}" cuts off clients`, path, input);
    if (parameters.direction === 'out')
      yield input.at.problem(path, '`clients` drops what clients send to the target: use `direction: in`, or none');
  }
}

function* previousRelease(input: CheckInput): Iterable<Problem> {
  if (input.scenario.startFrom !== undefined)
    yield* need('previousRelease', 'it starts from the previous release', ['start_from'], input);
}

function* need(feature: Feature, asker: string, path: Path, { place, scenario, at }: CheckInput): Iterable<Problem> {
  const reason = whyNot(place, feature);
  if (reason !== undefined) yield at.problem(path, refusalText(place, scenario, `${asker}, but ${reason}`));
}

/** Reports parameters that cannot reach real nodes, so that a run does not record a setting that had no effect. */
function* parameters({ scenario, manifest, place, at }: CheckInput): Iterable<Problem> {
  for (const name of (manifest as WithValues).idleValues ?? []) {
    const message = `the value "${name}" changes nothing in the chart: it is the default, or the chart does not read it`;
    yield at.problem(['parameters', name], message, 'warning');
  }
  const reason = whyNot(place, 'parameters') ?? place.whyNoParameters?.(manifest);
  if (reason === undefined || supports(place, 'virtualTime')) return;
  for (const name of Object.keys(changedParameters(manifest, scenario.parameters))) {
    if (manifest.parameters?.[name] === undefined) continue;
    const path = ['parameters', name];
    if (manifest.connect === undefined)
      yield at.problem(path, `parameter "${name}" would have no effect, because ${reason}`);
    else yield at.problem(path, `parameter "${name}" reaches only \`connect\`, because ${reason}`, 'warning');
  }
}
