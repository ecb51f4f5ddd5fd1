/** The flags of the backend `kubernetes`. The help of the gate has them too, and loads no backend. */
import { InvalidArgumentError, Option } from 'commander';
import { duration } from './flag_values.ts';

export const KUBERNETES_HEADING = 'On Kubernetes:';

export function kubernetesOptions(): Option[] {
  return [
    new Option('--context <name>', 'kubectl context; the current context is never used'),
    namespaceOption('Namespace, which must be empty (default: a new one)'),
    imageOption(),
    new Option(
      '--overlay <folder>',
      "Chart, kustomization or manifests to deploy, or 150, 1k, 5k, 10k (default: the manifest's)",
    ),
    new Option('--start-timeout <time>', 'How long to wait for machines and pods (default: 15m)').argParser(duration),
    new Option('--allow-unsealed', 'Run even if the cluster does not enforce NetworkPolicies'),
  ];
}

export function imageOption(): Option {
  return new Option(
    '--image <image>',
    'Image of deploy/Dockerfile, which only the four systems need (default: $GAMEDAY_IMAGE)',
  );
}

export function namespaceOption(description: string): Option {
  return new Option('--namespace <name>', description).argParser((text) => {
    if (/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/.test(text)) return text;
    throw new InvalidArgumentError('Expected at most 63 lower-case letters, digits and dashes.');
  });
}
