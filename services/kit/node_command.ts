import type { ClusterPlan, NodeCommand } from '../../api/system.ts';
import { programCommand } from '../../basics/program_command.ts';

/** Returns the command that starts a node's program, with the settings for traces and faults that the plan asks for. */
export function nodeCommand(
  program: string,
  flags: Readonly<Record<string, string | number>>,
  plan: ClusterPlan,
): NodeCommand {
  const { otlpEndpoint, traceRatio, faultToken } = plan;
  const { command, arguments: words, environment } = programCommand(program, flags);
  return {
    command,
    arguments: faultToken === undefined ? words : [...words, '--faults'],
    environment: {
      ...environment,
      ...(otlpEndpoint === undefined ? {} : receiverVariables(otlpEndpoint)),
      ...(traceRatio === undefined
        ? {}
        : { OTEL_TRACES_SAMPLER: 'parentbased_traceidratio', OTEL_TRACES_SAMPLER_ARG: String(traceRatio) }),
      // The token is not a flag, because every user of the machine can read flags.
      ...(faultToken === undefined ? {} : { GAMEDAY_ADMIN_TOKEN: faultToken }),
    },
  };
}

/** Points a node to Gameday's receiver, also where the shell has `OTEL_*` variables that are meant for another one. */
function receiverVariables(endpoint: string): Record<string, string> {
  return {
    OTEL_EXPORTER_OTLP_ENDPOINT: endpoint,
    OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: `${endpoint}/v1/traces`,
    OTEL_EXPORTER_OTLP_TRACES_PROTOCOL: 'http/json',
    OTEL_EXPORTER_OTLP_TRACES_COMPRESSION: 'none',
    OTEL_TRACES_EXPORTER: 'otlp',
    OTEL_PROPAGATORS: 'tracecontext',
  };
}
