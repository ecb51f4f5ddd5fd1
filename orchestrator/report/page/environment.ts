/** Where and with what the run was made, and what to type next. */
import type { KubernetesRecord, RemoteWriteRecord, RunRecord } from '../../model/record.ts';
import { shellWord } from '../../model/shell_word.ts';
import { formatInstant, formatValue } from '../format.ts';
import { type ReportInput, startedFromText } from '../input.ts';
import { html, type Markup } from '../markup.ts';
import { renderSentence } from './sentence.ts';

function copyText({ url, sent, missing, reason }: RemoteWriteRecord): string {
  return `${sent} samples at ${url}, with run_id${missing === 0 ? '' : `; ${missing} are missing: ${reason}`}`;
}

function podFacts({
  version,
  context,
  namespace,
  image,
  overlay,
  cleanUp,
}: KubernetesRecord): (readonly [string, string])[] {
  return [
    ['Kubernetes', `${version}, context ${context}, namespace ${namespace}`],
    ['Pods', `image ${image}, overlay ${overlay}; their logs are in logs/`],
    ...(cleanUp === undefined ? [] : [['Not seen removed', `\`${cleanUp}\``] as const]),
  ];
}

export function renderEnvironment({ record, program = 'gameday' }: ReportInput): Markup {
  const { runtime, kubernetes } = record;
  const facts: (readonly [string, string])[] = [
    ['Run', record.id],
    ['Scenario file', record.scenarioPath],
    ['Seed', String(record.seed)],
    ['Gameday', record.gamedayVersion],
    ['Node.js', runtime.node],
    ...Object.entries(record.tools),
    ['Machine', `${runtime.platform}, ${runtime.cpus} CPUs, ${formatValue(runtime.memoryBytes, 'bytes')} memory`],
    ...(record.startedFrom === undefined ? [] : [['Nodes', startedFromText(record) || ''] as const]),
    ...(kubernetes === undefined ? [] : podFacts(kubernetes)),
    ...(kubernetes === undefined ? record.nodes : []).map(
      (node) =>
        [
          `Node ${node.index}`,
          `${node.url}${node.pid === undefined ? ', elsewhere' : `, process ${node.pid}, log ${node.log}`}`,
        ] as const,
    ),
    ...(record.release === undefined ? [] : [['Release', record.release] as const]),
    ...(record.limits ?? []).map((limit) => ['Not judged', limit] as const),
    ...(record.remoteWrite === undefined ? [] : [['Copy', copyText(record.remoteWrite)] as const]),
    ...(record.verdict === undefined ? [] : [['Judged', formatInstant(record.verdict.judgedAt)] as const]),
  ];
  const next = [
    ['Judge it again from the stored data', `recheck ${record.id}`],
    ['Query the stored data, with Grafana where there is one', `open ${record.id}`],
    ...(record.observed === undefined ? [['Run it again with the same seed', repetition(record)] as const] : []),
  ] as const;
  return html`<section id="environment"><h2>Environment</h2><dl class="environment">${facts.map(([name, value]) => html`<dt>${name}</dt><dd>${renderSentence(value)}</dd>`)}</dl>
<h3>What next</h3><dl class="commands">${next.map(([what, command]) => html`<dt>${what}</dt><dd><code>${program} ${command}</code></dd>`)}</dl></section>`;
}

function repetition({ scenarioPath, manifestFile, seed, simulated, scenario, kubernetes }: RunRecord): string {
  const { simulator, nodes, hostNodes } = scenario;
  const how =
    simulator &&
    ` --nodes ${nodes} --host-nodes ${hostNodes} --network ${shellWord(simulator.network)} --mode ${simulator.mode} --sample ${simulator.sampled?.share ?? 1}`;
  const system = manifestFile === undefined ? '' : ` --system ${shellWord(manifestFile)}`;
  const pods =
    kubernetes &&
    ` --backend kubernetes --context ${shellWord(kubernetes.context)} --image ${shellWord(kubernetes.image)} --overlay ${shellWord(kubernetes.overlay)} --nodes ${nodes}`;
  return `run ${shellWord(scenarioPath)}${system} --seed ${seed}${pods ?? ''}${simulated ? ` --backend simulator${how ?? ''}` : ''}`;
}
