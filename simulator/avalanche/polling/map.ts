import { Prng } from '../../../kit/prng.ts';
import {
  chooseParameters,
  expectedPolls,
  type PollParameters,
  reversalProbability,
} from '../../../services/avalanche/core/parameters.ts';
import { holdBack, keepSplit, reject } from './attacks.ts';

const CHOSEN_NODES = [4, 10, 50, 150, 1000, 10_000];
const HOSTED_NODES_MAX = 50;

/** Percent of the nodes that are the adversary's. */
const SHARES = [0, 5, 10, 15, 20, 25, 30, 33];
const SAMPLE_SIZE = 80;
const BETA = 8;
const POLLS = 100;

const NODES = 1000;
const ALPHA_CONFIDENCE = [52, 55, 58, 61, 64, 66, 68, 70, 72, 74, 76, 78, 80];
/** Nodes that are watched in each cell. */
const LIVES = 100;
/** Of accepted transactions that could be reversed. */
const FAILURES_MAX = 0.01;
const EXPECTED_POLLS_MAX = 100;

const SPLIT_NODES = 300;
const ALPHA_PREFERENCE = [41, 43, 45, 47, 49, 51, 53, 55, 57, 59, 61, 63];
const SPLIT_SHARES = [0, 5, 10, 15, 20];

/** What the module chooses, and both maps: the figures of `services/avalanche/core/parameters.md`. */
export function drawAll(): string {
  return [drawChoices(), drawConfidence(), drawPreference()].join('\n\n');
}

/** For numbers of nodes: the parameters, polls until acceptance while a tenth rejects, and the interval of checkpoints. */
export function drawChoices(): string {
  const row = (cells: readonly (string | number)[]) =>
    cells
      .map((text) => String(text).padStart(13))
      .join('')
      .trimEnd();
  const rows = CHOSEN_NODES.map((nodes) => {
    const hostedNodes = Math.min(nodes, HOSTED_NODES_MAX);
    const chosen = chooseParameters({
      nodes,
      hostedNodes,
      adaptiveShare: 0.15,
      silentShare: 0.1,
      failureProbability: 1e-6,
    });
    const { sampleSize, alphaPreference, alphaConfidence, beta, checkpointTicks } = chosen;
    const polls = expectedPolls(chosen, nodes, 0.1).toFixed(1);
    return row([nodes, sampleSize, alphaPreference, alphaConfidence, beta, polls, `${checkpointTicks / 100} s`]);
  });
  return [row(['nodes', 'k', 'α_preference', 'α_confidence', 'β', 'polls', 'interval']), ...rows].join('\n');
}

/** Where tier one is safe and fast: the share of the adversary by α_confidence. In each cell first the simulation, then the formulas. */
export function drawConfidence(): string {
  const title = `n = ${NODES}, k = ${SAMPLE_SIZE}, β = ${BETA}; α_confidence:`;
  return draw(title, SHARES, ALPHA_CONFIDENCE, (share, alpha) => {
    // Nodes turn no sooner than they count a success, so that only α_confidence matters.
    const parameters = { sampleSize: SAMPLE_SIZE, alphaPreference: alpha, alphaConfidence: alpha, beta: BETA };
    return measured(parameters, share) + computed(parameters, share);
  });
}

/** Where the adversary cannot drive the network back and forth: his share by α_preference. */
export function drawPreference(): string {
  const title = `n = ${SPLIT_NODES}, k = ${SAMPLE_SIZE}, β = ${BETA}, α_confidence = 68; α_preference:`;
  return draw(title, SPLIT_SHARES, ALPHA_PREFERENCE, (share, alphaPreference) => {
    const parameters = { sampleSize: SAMPLE_SIZE, alphaPreference, alphaConfidence: 68, beta: BETA };
    const cast = { parameters, nodes: SPLIT_NODES, adversaries: adversariesOf(share, SPLIT_NODES) };
    const accepted = keepSplit(cast, POLLS + 2 * BETA, POLLS, new Prng(share));
    return (
      (accepted > 0 ? '!' : '+') + (reversalProbability(parameters, SPLIT_NODES, share / 100, BETA) === 1 ? '!' : '+')
    );
  });
}

function measured(parameters: PollParameters, share: number): string {
  const cast = { parameters, nodes: NODES, adversaries: adversariesOf(share, NODES) };
  const random = new Prng(share);
  if (holdBack(cast, LIVES, POLLS, random).accepted > FAILURES_MAX * LIVES) return '!';
  const { accepted, polls } = reject(cast, LIVES, 2 * EXPECTED_POLLS_MAX, random);
  return polls <= EXPECTED_POLLS_MAX * accepted ? '+' : '-';
}

function computed(parameters: PollParameters, share: number): string {
  if (reversalProbability(parameters, NODES, share / 100, POLLS) > FAILURES_MAX) return '!';
  return expectedPolls(parameters, NODES, share / 100) <= EXPECTED_POLLS_MAX ? '+' : '-';
}

function adversariesOf(share: number, nodes: number): number {
  return Math.floor((share * nodes) / 100);
}

function draw(
  title: string,
  shares: readonly number[],
  columns: readonly number[],
  cell: (share: number, column: number) => string,
): string {
  const row = (head: string, cells: readonly (string | number)[]) =>
    head.padEnd(6) + cells.map((text) => String(text).padStart(4)).join('');
  return [
    title,
    row('', columns),
    ...shares.map((share) =>
      row(
        `${share} %`.padStart(5),
        columns.map((column) => cell(share, column)),
      ),
    ),
  ].join('\n');
}
