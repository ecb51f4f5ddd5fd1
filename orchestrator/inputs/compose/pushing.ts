/** Tells the services that push their metrics from those that are scraped. */

import { exportsMetrics } from '../telemetry/variables.ts';
import { collectorOf, variablesOf } from './collectors.ts';
import { refersTo } from './dependencies.ts';
import type { ComposeProject } from './project.ts';
import { fieldsOf } from './yaml_file.ts';

/** Whether the project shows that a service pushes metrics: by its variables, or since it needs a collector of metrics. */
export function pushesMetrics(project: ComposeProject, name: string): boolean {
  const environment = variablesOf(project.services[name]!);
  if (exportsMetrics(environment)) return true;
  if (environment.OTEL_METRICS_EXPORTER || environment.OTEL_SDK_DISABLED === 'true') return false;
  return Object.entries(project.services).some(([other, service]) => {
    if (other === name || !refersTo(project, name, other)) return false;
    const pipelines = fieldsOf(fieldsOf(collectorOf(project, service)?.fields.service).pipelines);
    const isPushedTo = ([id, pipeline]: [string, unknown]) =>
      id.startsWith('metrics') && /\botlp\b/.test(String(fieldsOf(pipeline).receivers));
    return Object.entries(pipelines).some(isPushedTo);
  });
}
