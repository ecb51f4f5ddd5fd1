/** The cluster that `npm run test:kubernetes` gives to a test. */
import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Playground } from '../../../testing/cli.ts';
import { Kubectl } from '../kubectl.ts';
import { RUN_LABEL } from '../types.ts';

export const context = process.env.GAMEDAY_TEST_CONTEXT!;

export class ClusterPlayground extends Playground {
  /** Bound to this test's own namespace, which `makeNamespace` creates. */
  readonly kubectl = new Kubectl('kubectl', context, `gameday-test-${randomBytes(3).toString('hex')}`);

  async makeNamespace(...objects: readonly object[]): Promise<string> {
    const { namespace: name } = this.kubectl;
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
    await this.kubectl.create([{ apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels } }, ...objects]);
    return name;
  }

  /** From now on commands act as a person who has this ClusterRole, and only in the test's namespace. */
  async actAs(role: string): Promise<void> {
    const { kubectl } = this;
    await kubectl.run(['create', 'serviceaccount', 'person']);
    await kubectl.run([
      'create',
      'rolebinding',
      'person',
      `--clusterrole=${role}`,
      `--serviceaccount=${kubectl.namespace}:person`,
    ]);
    const config = JSON.parse(await kubectl.run(['config', 'view', '--minify', '--flatten', '--output=json']));
    config.users[0].user = { token: (await kubectl.run(['create', 'token', 'person'])).trim() };
    this.environment.KUBECONFIG = this.file('kubeconfig', JSON.stringify(config));
  }

  /** Starts `gameday run` in the cluster. */
  deploy(...words: string[]) {
    return this.start('run', ...words, '--backend', 'kubernetes', '--context', context);
  }

  /** Writes a file, and returns its path. */
  file(name: string, text: string): string {
    writeFileSync(join(this.directory, name), text);
    return join(this.directory, name);
  }

  /** The objects that the last run left behind, as `kind/name`. */
  async left(): Promise<string[]> {
    const { namespace } = this.record().kubernetes!;
    const kinds =
      'statefulsets,pods,services,configmaps,secrets,persistentvolumeclaims,roles,rolebindings,networkpolicies';
    const kubectl = new Kubectl('kubectl', context, namespace);
    const found = await kubectl.list([kinds, `--selector=${RUN_LABEL}`]);
    const made = await kubectl.get('namespace', namespace);
    return [...(made?.metadata.labels?.[RUN_LABEL] ? [made] : []), ...found].map(
      ({ kind, metadata }) => `${kind}/${metadata.name}`,
    );
  }

  override async remove(): Promise<void> {
    await this.kubectl.run(['delete', 'namespace', this.kubectl.namespace, '--ignore-not-found', '--wait=false']);
    await super.remove();
  }
}
