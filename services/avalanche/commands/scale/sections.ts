/** The report as headings, sentences, tables and pictures. */
import { relative } from 'node:path';
import { type Firing, formatValue, processesOf, RUN_FILES, sampledText } from '../../../../orchestrator/index.ts';
import { coresOf, type Fits, findPeak, finishedRuns } from './findings.ts';
import { type Fit, linearRSquared, relativeGrowth } from './fit.ts';
import { acceptedOverTime, latencyFit, latencyHeatMap, safeRegionPicture, throughputFit } from './pictures.ts';
import type { Block, Cell, Section } from './report.ts';
import type { FinishedRun, ScaleRun } from './runs.ts';

const SYMBOLS = { pass: '✔', fail: '✘', error: '✘', inconclusive: '?' };
const GOAL_PER_SECOND = 10_000;

/** Advice for each part of the main thread's work. */
const ADVICE: Readonly<Record<string, string>> = {
  'sending and receiving':
    'Every vertex goes to every process, and each answers. Fewer processes with more nodes each need fewer messages.',
  'checking and storing vertices':
    'Most of this cost is per vertex. Send clients to fewer processes, or submit in batches, so that each vertex holds more transactions.',
  'agreement on checkpoints': 'Every process checks three statements from every other process. Use fewer processes.',
};

/** Published figures of other systems. Their setups differ, and none has quantum-resistant signatures. */
const PUBLISHED = [
  ['Avalanche', '2,000 in 20 cities', '3,400/s', '1.35 s (median)', 'Team Rocket et al., arXiv 1906.08936'],
  ['HotStuff', 'up to 50, over a WAN', '1,800/s', '1 s', 'Danezis et al., arXiv 2105.11827'],
  ['HotStuff over Narwhal', 'up to 50, over a WAN', '170,000/s', '2.5 s', 'the same'],
];

/** Peak and p95 as docs/reference/performance.md has them. */
const BESIDE_COMETBFT = [
  ['QR-Avalanche, confirmed', '611/s', '17 ms'],
  ['QR-Avalanche, final', '553/s', '126 ms'],
  ['CometBFT 0.40, validators with ML-DSA-65', '296/s', '85 ms'],
  ['CometBFT 0.40, validators with Ed25519', '304/s', '63 ms'],
];

const count = (value: number) => formatValue(Math.round(value), 'none');
const rate = (value: number) => `${count(value)}/s`;
const time = (seconds: number | null | undefined) => formatValue(seconds, 's');
const percent = (share: number) => formatValue(share, 'percentunit', 0);
const megabytes = (bytes: number) => `${formatValue(bytes / 1e6, 'none')} MB`;
const networkOf = ({ made }: ScaleRun) => made?.record.scenario.simulator?.network ?? '';
const processes = ({ made }: FinishedRun) => count(processesOf(made.record.scenario));
const sizeOf = (run: FinishedRun) => `${count(run.nodes)} nodes in ${processes(run)} processes`;
/** Describes a run's setup, with its differences from the default machines. */
const describeSetup = (run: FinishedRun) => {
  const { cores, costFactor, entries } = run.made.record.scenario.simulator!;
  const parts = [
    cores && `${cores} cores`,
    costFactor && `costs × ${costFactor}`,
    entries && `clients at ${entries} processes`,
  ];
  return [networkOf(run), ...parts.filter(Boolean)].join(', ');
};
const byShare = (shares: Readonly<Record<string, number>>) => Object.entries(shares).sort(([, a], [, b]) => b - a);

/** Builds the sections that have runs. @param directory the report's folder */
export function buildSections(runs: readonly ScaleRun[], fits: Fits, directory: string): Section[] {
  const targets = finishedRuns(runs, 'target');
  const judged = targets.filter(({ isComparison }) => !isComparison);
  const [attacked] = [...finishedRuns(runs, 'CT-003').reverse(), ...finishedRuns(runs, 'CT-004').reverse()];
  const [cutOff = attacked] = finishedRuns(runs, 'CT-004').reverse();
  const ramps = finishedRuns(runs, 'ST-001');
  const sections: Record<string, readonly Block[] | false> = {
    'Results by size': targets.length > 0 && targetBlocks(targets),
    'Where the time goes': targets.length > 0 && termBlocks(targets),
    'Bottlenecks, and what to tune': judged.length > 0 && bottleneckBlocks(judged),
    Scaling: [
      ...(fits.throughputByCores ? [throughputFit(fits.throughputByCores)] : []),
      ...rampBlocks(finishedRuns(runs, 'LT-002')),
      ...(fits.latency ? [latencyFit(fits.latency), growthSentence(fits.latency)] : []),
      ...(fits.acceptedLatency
        ? [`Time to accepted (no rule judges it): ${growthSentence(fits.acceptedLatency)}`]
        : []),
    ],
    [`Reaching ${count(GOAL_PER_SECOND)} transactions a second`]: [
      ...(ramps.length > 0 ? peakBlocks(ramps) : []),
      ...goalBlocks(judged),
    ],
    'Under faults': [
      ...(cutOff ? [acceptedOverTime(cutOff)] : []),
      ...(attacked ? [latencyHeatMap(attacked)] : []),
      safeRegionPicture(10_000),
      'With more than 3 % of the stake offline or rejecting, a client that waits for "confirmed" has to wait for the checkpoint. For "accepted", the limit is 18 %.',
    ],
    'Comparison with other systems': targets.length > 0 && peerBlocks(targets),
    'All runs': [runTable(runs, directory)],
  };
  return Object.entries(sections).flatMap(([title, blocks]) =>
    blocks && blocks.length > 0 ? [{ title, blocks }] : [],
  );
}

function formatResult({ result, isComparison }: ScaleRun): string {
  return isComparison ? `(${result})` : `${SYMBOLS[result]} ${result}`;
}

function targetBlocks(targets: readonly FinishedRun[]): Block[] {
  const rows = targets.map((run) => {
    const { figures, record } = run.made;
    return [
      count(run.nodes),
      processes(run),
      describeSetup(run),
      formatResult(run),
      rate(figures.served / figures.seconds),
      time(figures.accepted.p95),
      time(record.scenario.objectives.acceptance_p95?.value),
      time(figures.confirmed?.p95),
      time(record.scenario.objectives.confirmation_p95?.value),
      time(figures.final.p95),
      megabytes(figures.memoryBytesPerNode),
      `${megabytes(figures.bytesPerNodePerSecond)}/s`,
    ];
  });
  return [
    'Read each figure together with the number of processes: an attacker takes over a whole process with all its nodes, and messages and signatures are needed per process.',
    'A transaction that is accepted is safe against 15 % of hostile stake, a confirmed one against 30 %, and a final one against less than a third.',
    'Results in parentheses are only for comparison: those runs use another network than "region", or cost factor 2.3. The rule judges the p95 of every 15 s, so a run can fail although the p95 of the whole run is within its target.',
    {
      head: [
        'Nodes',
        'Processes',
        'Network',
        'Result',
        'Served',
        'p95 accepted',
        'Target',
        'p95 confirmed',
        'Target',
        'p95 final',
        'Memory per node, estimated',
        'Sent per node',
      ],
      rows,
    },
  ];
}

function termBlocks(targets: readonly FinishedRun[]): Block[] {
  const names = Object.keys(targets[0]!.made.figures.terms);
  const rows = targets.map((run) => [
    count(run.nodes),
    processes(run),
    describeSetup(run),
    ...names.map((name) => time(run.made.figures.terms[name])),
  ]);
  const missed = targets.flatMap((run) => {
    const { figures, record } = run.made;
    const target = record.scenario.objectives.acceptance_p95!.value;
    const [largest] = byShare(figures.terms);
    if (run.result === 'pass' || largest === undefined) return [];
    const verb = largest[1] > target ? 'alone exceeds' : 'is the largest part of';
    return [
      `${sizeOf(run)}, ${describeSetup(run)}: "${largest[0]}" takes ${time(largest[1])}, and ${verb} the ${time(target)} target.`,
    ];
  });
  return [
    'Breakdown of the time to accepted, for transactions near the p95.',
    { head: ['Nodes', 'Processes', 'Network', ...names], rows },
    ...missed,
  ];
}

function bottleneckBlocks(runs: readonly FinishedRun[]): Block[] {
  const largest = runs.find(({ nodes }) => nodes === Math.max(...runs.map((run) => run.nodes)))!;
  const parts = byShare(largest.made.figures.parts);
  const row = (name: string, of: (parts: Readonly<Record<string, number>>) => number) => [
    name,
    ...runs.map(({ made }) => percent(of(made.figures.parts))),
  ];
  const rows = [
    ...parts.map(([name]) => row(name, (each) => each[name]!)),
    row('all', (each) => Object.values(each).reduce((a, b) => a + b)),
  ];
  return [
    "Share of each process's main thread at the target load.",
    { head: ['Part', ...runs.map((run) => `${sizeOf(run)}, ${describeSetup(run)}`)], rows },
    ...parts
      .slice(0, 3)
      .flatMap(([name, share]) => (name in ADVICE ? [`"${name}", ${percent(share)}: ${ADVICE[name]}`] : [])),
    `The archive of each process grows by ${count((86_400 * largest.made.figures.storedBytesPerSecond) / 1e9)} GB a day with ${sizeOf(largest)}. Size the disks for that, or lower --retention-checkpoints.`,
  ];
}

function growthSentence(fit: Fit): string {
  const points = fit.points.toSorted(([a], [b]) => a - b);
  const [firstLog, firstP95] = points[0]!;
  const [lastLog, lastP95] = points.at(-1)!;
  const sizes = `From ${count(10 ** firstLog)} to ${count(10 ** lastLog)} nodes`;
  const factors = `log N grows ${(lastLog / firstLog).toFixed(2)} times, and the p95 ${(lastP95 / firstP95).toFixed(2)} times`;
  const finding =
    relativeGrowth(fit) < 1
      ? 'At every size the p95 has grown less than log N.'
      : 'At some size the p95 has grown at least as much as log N.';
  return `${sizes} ${factors}. ${finding} A linear fit against N has an R² of ${linearRSquared(fit).toFixed(2)}.`;
}

function rampBlocks(ramps: readonly FinishedRun[]): Block[] {
  if (ramps.length === 0) return [];
  const rows = ramps.map((run) => [
    count(run.nodes),
    processes(run),
    count(coresOf(run)),
    rate(findPeak(run.made.figures).perSecond),
  ]);
  return [
    'Every process works on every transaction, so the peak grows with the cores per process, not with the number of processes. Signatures use at most four threads, and no real node with more than two cores was measured.',
    { head: ['Nodes', 'Processes', 'Cores per process', 'Peak'], rows },
  ];
}

function peakBlocks(ramps: readonly FinishedRun[]): Block[] {
  const peaks = ramps.map(({ nodes, made }) => ({
    nodes,
    processes: processesOf(made.record.scenario),
    ...findPeak(made.figures),
  }));
  const ceilings = ({ perSecond, used }: (typeof peaks)[number]) =>
    Object.entries(used).map(([name, share]) => [name, perSecond / share] as const);
  const needs = peaks.map((peak) => {
    const short = ceilings(peak).filter(([, ceiling]) => ceiling < GOAL_PER_SECOND);
    const factors = short.map(
      ([name, ceiling]) => `the ${name} would have to do ${Math.ceil((GOAL_PER_SECOND / ceiling - 1) * 100)} % more`,
    );
    return `${count(peak.nodes)} nodes in ${count(peak.processes)} processes: ${factors.join(', and ') || 'no resource is a bottleneck'}.`;
  });
  return [
    'The peak is the best ten seconds of a ramp in the network "region", with clients at all processes. The other columns are the rates at which each resource would be used up, if its use grew in proportion.',
    {
      head: ['Nodes', 'Processes', 'Peak', ...ceilings(peaks[0]!).map(([name]) => name)],
      rows: peaks.map((peak) => [
        count(peak.nodes),
        count(peak.processes),
        rate(peak.perSecond),
        ...ceilings(peak).map(([, ceiling]) => rate(ceiling)),
      ]),
    },
    ...needs,
    'Every process verifies and stores every transaction, so more processes do not raise these rates. Sending clients to fewer processes makes vertices fuller, and more cores verify more signatures; after that the main thread is the limit.',
  ];
}

function goalBlocks(targets: readonly FinishedRun[]): Block[] {
  const runs = targets.filter(({ made }) => made.record.scenario.load.ratePerSecond >= GOAL_PER_SECOND);
  return runs.map((run) => {
    const { served, seconds, accepted, confirmed, final } = run.made.figures;
    return `${sizeOf(run)} (${describeSetup(run)}) served ${rate(served / seconds)}, with a p95 of ${time(accepted.p95)} to accepted, ${time(confirmed?.p95)} to confirmed and ${time(final.p95)} to final.`;
  });
}

function peerBlocks(targets: readonly FinishedRun[]): Block[] {
  const far = targets.filter((run) => networkOf(run) === 'multi-region');
  const own = (far.length > 0 ? far : targets).map((run) => {
    const { served, seconds, accepted, confirmed, final } = run.made.figures;
    const latency = `${time(accepted.p50)} to accepted, ${time(confirmed?.p50)} to confirmed, ${time(final.p50)} to final (medians)`;
    return [
      'QR-Avalanche',
      `${count(run.nodes)} in ${processes(run)} processes, ${networkOf(run)}`,
      `${rate(served / seconds)} (offered, not its peak)`,
      latency,
      'simulated here',
    ];
  });
  return [
    'The other systems were measured on real machines, one node on each, with classical signatures. The setups differ too much for a ranking.',
    { head: ['System', 'Nodes', 'Throughput', 'Latency', 'Source'], rows: [...own, ...PUBLISHED] },
    'CometBFT (Tendermint) was compared with real nodes by "gameday bench cometbft": four processes each on two cores, with the same signed transactions and with fsync.',
    { head: ['System', 'Peak with 256 clients', 'p95 at 56/s'], rows: BESIDE_COMETBFT },
  ];
}

function runTable(runs: readonly ScaleRun[], directory: string): Block {
  const rows = runs.map((run): Cell[] => {
    if (run.made === undefined)
      return [run.name, formatResult(run), count(run.nodes), '', '', '', '', '', '', '', run.reasons[0] ?? ''];
    const { figures, record } = run.made;
    const { simulator, load } = record.scenario;
    const vertices = (figures.vertices * (simulator!.sampled?.fullMs ?? load.durationMs)) / load.durationMs;
    const notes = [
      sampledText(record.scenario),
      run.group === 'ST-002' &&
        `represents ${count(vertices)} vertices, with ${megabytes(figures.memoryBytesPerNode * (run.nodes / processesOf(record.scenario)))} of memory in a process`,
      run.group === 'ST-003' &&
        `the burst needs up to ${percent(Math.max(...figures.timeline.map(({ used }) => used.network)))} of the link capacity`,
      run.reasons[0],
    ];
    return [
      { text: run.name, href: `${relative(directory, run.made.directory)}/${RUN_FILES.reportHtml}` },
      formatResult(run),
      count(run.nodes),
      count(processesOf(record.scenario)),
      networkOf(run),
      formatValue(figures.served / (figures.served + figures.failed), 'percentunit', 2),
      time(figures.accepted.p95),
      time(figures.confirmed?.p95),
      time(figures.final.p95),
      time(figures.recoverySeconds),
      notes.filter(Boolean).join('; '),
    ];
  });
  return {
    head: [
      'Run',
      'Result',
      'Nodes',
      'Processes',
      'Network',
      'Served',
      'p95 accepted',
      'p95 confirmed',
      'p95 final',
      'Caught up',
      'Notes',
    ],
    rows,
  };
}

/** The headline's sentence for a firing alert of `alerts/scale.rules.yml`. */
export function describeFiring({ alert, labels: { figure, run }, value }: Firing): string {
  switch (figure) {
    case 'memory':
      return `${alert}: a node of "${run}" needs an estimated ${megabytes(value)}`;
    case 'bandwidth':
      return `${alert}: "${run}" uses ${formatValue(value, 'percentunit')} of the bandwidth`;
    case 'recovery':
      return `${alert}: "${run}" takes ${formatValue(value, 's')} to recover`;
    default:
      return `${alert}: the R² of the ${figure} is ${formatValue(value, 'short')}`;
  }
}
