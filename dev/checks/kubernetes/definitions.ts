/** The custom resources of other projects, from their Go modules. With them the API server validates what Gameday writes. */
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { needOfModule } from '../../../tools/go_compiler.ts';
import { obtainGo } from '../../../tools/obtain.ts';
import { Unobtainable } from '../../../tools/programs/types.ts';
import { ClusterError, run } from './command.ts';
import type { Kubectl } from './kubectl.ts';

/** By module and version: files and folders in it. */
const DEFINITIONS: Readonly<Record<string, readonly string[]>> = {
  'github.com/chaos-mesh/chaos-mesh@v0.9.1-0.20260902003049-47411975a8cb': ['config/crd/bases'],
  'github.com/prometheus-operator/prometheus-operator@v0.94.2': [
    'example/prometheus-operator-crd/monitoring.coreos.com_servicemonitors.yaml',
    'example/prometheus-operator-crd/monitoring.coreos.com_prometheusrules.yaml',
  ],
  'sigs.k8s.io/karpenter@v1.14.1': ['pkg/apis/crds/karpenter.sh_nodepools.yaml'],
};

export async function installDefinitions(kubectl: Kubectl): Promise<void> {
  const need = needOfModule(join(import.meta.dirname, '../../../tools/link_filter'));
  const go = await obtainGo(need).catch((error: unknown) => {
    if (!(error instanceof Unobtainable)) throw error;
    throw new ClusterError(`the definitions need Go, but ${error.message}: ${error.remedy}`);
  });
  const env = { ...process.env, ...go.variables };
  const files: string[] = [];
  for (const [module, paths] of Object.entries(DEFINITIONS)) {
    const downloaded = await run([go.path, 'mod', 'download', '-json', module], { cwd: tmpdir(), env });
    const { Dir } = JSON.parse(downloaded) as { Dir: string };
    files.push(...paths.map((path) => `--filename=${join(Dir, path)}`));
  }
  await kubectl.run(['apply', '--server-side', ...files]);
  await kubectl.run(['wait', '--for=condition=Established', '--timeout=120s', 'customresourcedefinitions', '--all']);
}
