/** The JSON that the server of the live page sends to its script. Times are epoch milliseconds, except in `PageData`. */
import type { PageData } from './page/data.ts';

/** The colour of an item. Its words say the same, for readers who cannot see colours. */
export type Tone = 'good' | 'bad' | 'unsure' | 'plain';

export interface LiveState {
  readonly now: number;
  readonly headline: Headline;
  /** How far the run has come; empty for a standing cluster. */
  readonly progress: string;
  /** Why the page may be out of date; empty if it is not. */
  readonly notice: string;
  /** What the page advises if the server stops answering. */
  readonly adviceIfGone: string;
  /** The time that the charts show in the range "All"; absent while there is nothing to draw. */
  readonly whole?: { readonly from: number; readonly to: number };
  /** Whether the server can answer requests for charts. */
  readonly hasCharts: boolean;
  readonly tiles: readonly Tile[];
  readonly alerts: readonly Entry[];
  readonly faults: readonly Entry[];
  readonly growth: readonly Entry[];
}

export interface Headline {
  readonly tone: Tone;
  readonly symbol: string;
  readonly word: string;
  readonly what: string;
  /** When it happened, and which faults were in force. */
  readonly details: string;
}

export interface Tile {
  readonly name: string;
  readonly value: string;
  readonly tone: Tone;
}

/** An alert, a fault or a growing resource in the lists beside the charts. */
export interface Entry {
  readonly name: string;
  readonly tone: Tone;
  readonly badge: string;
  readonly when: string;
  readonly text: string;
  /** The time to which the charts can be zoomed; `to` is absent while it lasts. */
  readonly span?: { readonly from: number; readonly to?: number };
  /** The path of an alert's runbook on this server. */
  readonly runbook?: string;
}

/** The large charts, or the panels of one dashboard. */
export interface LiveCharts {
  /** `charts` has the series of each panel, by its id. */
  readonly data: PageData;
  readonly panels: readonly LivePanel[];
  readonly tiles: readonly Tile[];
  /** What is not drawn, and why; empty if everything is. */
  readonly remark: string;
}

export interface LivePanel {
  readonly id: string;
  readonly title: string;
  readonly description: string;
  readonly error: string;
}
