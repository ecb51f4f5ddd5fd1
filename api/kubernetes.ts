/** What a team deploys to Kubernetes. All paths are relative to the system's home. */
export interface KubernetesChart {
  /** A Helm chart, a folder with a kustomization, or files and folders with plain manifests. */
  readonly path: string | readonly string[];
  /** Helm's values files. A later one overrides an earlier one. */
  readonly values?: readonly string[];
  /** Values as for `helm --set`, such as `{ 'metrics.enabled': true }`. They override the files. */
  readonly set?: Readonly<Record<string, string | number | boolean>>;
  /** Images by workload. They also replace its old image wherever else the chart uses that. */
  readonly images?: Readonly<Record<string, string>>;
  /** The name of the Helm release. @defaultValue the chart's name */
  readonly release?: string;
  /** The namespace in your own cluster. Series get it as their label. @defaultValue that of the objects, or the release */
  readonly namespace?: string;
  /** The workloads whose pods are the nodes. @defaultValue those behind `entry` */
  readonly tested?: readonly string[];
  /** The Service that gets the load, such as `api` or `api:8080`. @defaultValue the one behind the Ingress */
  readonly entry?: string;
  /** Kinds of custom resources that a copy may create, such as `Cluster.postgresql.cnpg.io`. All others are left out. */
  readonly operated?: readonly string[];
  /** Secrets with test values, such as `{ db: { password: 'test' } }`. They add to those of the chart, or replace them. */
  readonly secrets?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** The same for ConfigMaps. */
  readonly configMaps?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}
