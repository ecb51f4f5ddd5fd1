/** The phases of a cycle of tests in a cloud: the budget of each in US dollars, and its runs. */

export interface Phase {
  readonly nodes: number;
  readonly budget: number;
  /** The scenario with the load that this size must sustain. */
  readonly target: string;
  /** The phase's runs. Each runs once with the phase's nodes, for `durationMs` or else as long as its file says. */
  readonly programme: readonly { readonly scenario: string; readonly durationMs?: number }[];
}

const own = (name: string) => `avalanche/scale/${name}`;
const runs = (...names: readonly string[]) => names.map((name) => ({ scenario: own(name) }));
const CHAOS = runs('CT-001', 'CT-002', 'CT-004', 'CT-005');
const ATTACKS = [...['001', '002', '003', '005'].map((id) => ({ scenario: `avalanche/BF-${id}` })), ...runs('BF-004')];

export const PHASES: readonly Phase[] = [
  {
    nodes: 1000,
    budget: 1500,
    target: own('target-1000'),
    programme: [
      ...runs('target-1000', 'LT-001', 'LT-002', 'ST-001-1000', 'ST-003', 'SK-001', 'CT-003'),
      ...CHAOS,
      ...ATTACKS,
    ],
  },
  {
    nodes: 5000,
    budget: 3500,
    target: own('target-5000'),
    programme: [...runs('target-5000', 'ST-001-5000', 'ST-002'), { scenario: own('SK-002'), durationMs: 86_400_000 }],
  },
  {
    nodes: 10_000,
    budget: 5000,
    target: own('target-10000'),
    programme: [...runs('target-10000', 'ST-001-10000', 'SK-003', 'CT-003-10000'), ...CHAOS],
  },
];

export const CYCLE_BUDGET = PHASES.reduce((sum, { budget }) => sum + budget, 0);

/** The first phase with at least this many nodes, or else the last phase. */
export function findPhase(nodes: number): Phase {
  return PHASES.find((phase) => phase.nodes >= nodes) ?? PHASES.at(-1)!;
}
