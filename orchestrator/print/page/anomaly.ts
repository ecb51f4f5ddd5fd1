/**
 * Renders an anomaly of transactions as sentences. A cycle is also drawn: a card for each transaction, an arrow for
 * each dependency.
 */
import { counted } from '../../../basics/counted.ts';
import { html, type Markup } from '../../../basics/markup.ts';
import {
  type AnomalyExample,
  type CycleLink,
  type DependencyKind,
  processName,
  type TitledAnomaly,
} from '../../../checkers/index.ts';

/** The width of a character of the monospace font in `style.css`. */
const CHARACTER_WIDTH = 7.3;
const CHARACTERS_MAX = 64;
const LINE_HEIGHT = 22;
const PADDING = 10;
const GAP = 26;
/** The room on each side of the cards, for the arrows and their labels. */
const MARGIN = 118;
/** How far an arrow extends from the cards. Neighbouring arrows alternate, so that they do not overlap. */
const REACHES = [22, 34];
const HEAD = 7;

const LABELS: Readonly<Record<DependencyKind, readonly [string, string]>> = {
  ww: ['ww', 'appended first'],
  wr: ['wr', 'was read by'],
  rw: ['rw', 'did not see'],
  process: ['session', 'came before'],
  realtime: ['real time', 'ended before'],
};

interface Card {
  readonly title: string;
  readonly link: Pick<CycleLink, 'steps' | 'from' | 'to'> & Partial<CycleLink>;
  readonly top: number;
  readonly height: number;
}

export function renderAnomaly({ title, sentences, cycle }: TitledAnomaly): Markup {
  const said = sentences.map((sentence) => html`<li>${sentence}</li>`);
  const drawn = cycle !== undefined && html`<div class="scroll">${drawing(cycle, sentences.join(' '))}</div>`;
  return html`<figure class="violation anomaly"><figcaption><b>${title}</b><ul>${said}</ul></figcaption>${drawn}</figure>`;
}

/** Draws the cards in a column. Arrows lead down on the right, and the last one back up on the left. */
function drawing(cycle: NonNullable<AnomalyExample['cycle']>, spoken: string): Markup {
  const cards = layOutCards(cycle);
  const characters = Math.max(
    ...cards.flatMap(({ title, link }) => [title, ...link.steps]).map(({ length }) => length),
  );
  const width = Math.ceil(Math.min(CHARACTERS_MAX, characters) * CHARACTER_WIDTH) + 2 * PADDING;
  const arrows = cards.map((card, index) => {
    const isLast = index === cards.length - 1;
    const next = cards[isLast ? 0 : index + 1]!;
    const side = isLast ? { x: MARGIN, reach: -REACHES[0]! } : { x: MARGIN + width, reach: REACHES[index % 2]! };
    return arrow(side, lineY(card, card.link.from), lineY(next, next.link.to), card.link.dependency);
  });
  const last = cards.at(-1)!;
  return html`<svg role="img" aria-label="${spoken}" width="${width + 2 * MARGIN + REACHES[1]! - REACHES[0]!}" height="${last.top + last.height + 1}">${cards.map((card) => renderCard(card, width))}${arrows}</svg>`;
}

function layOutCards({ links, omitted }: NonNullable<AnomalyExample['cycle']>): Card[] {
  const contents: Pick<Card, 'title' | 'link'>[] = links.map((link) => ({
    title: link.process < 0 ? link.name : `${link.name}, by ${processName(link.process)}`,
    link,
  }));
  if (omitted > 0)
    contents.push({ title: counted(omitted, 'more transaction'), link: { steps: [], from: null, to: null } });
  let top = 1;
  return contents.map((content) => {
    const card = { ...content, top, height: (content.link.steps.length + 1) * LINE_HEIGHT + PADDING };
    top += card.height + GAP;
    return card;
  });
}

/** Returns the vertical middle of a step's line. Null means the title, which stands for the whole transaction. */
function lineY({ top }: Card, step: number | null): number {
  return top + PADDING / 2 + ((step ?? -1) + 1.5) * LINE_HEIGHT;
}

function renderCard(card: Card, width: number): Markup {
  const { title, link, top, height } = card;
  const x = MARGIN + PADDING;
  const lines = link.steps.map((step, index) => {
    const shown = step.length > CHARACTERS_MAX ? `${step.slice(0, CHARACTERS_MAX - 1)}…` : step;
    const isInvolved = index === link.from || index === link.to;
    return html`<text class="step${isInvolved && ' involved'}" x="${x}" y="${lineY(card, index)}">${shown}</text>`;
  });
  return html`<rect class="card" x="${MARGIN}" y="${top}" width="${width}" height="${height}" rx="6"/><text class="name" x="${x}" y="${lineY(card, null)}">${title}</text>${lines}`;
}

/** @param side the cards' edge, and how far the arrow leaves it: to the left if negative */
function arrow(side: { x: number; reach: number }, from: number, to: number, kind: DependencyKind | undefined): Markup {
  const { x, reach } = side;
  const outward = Math.sign(reach);
  // One step may be the end of an arrow and the start of the next.
  const shift = Math.sign(to - from) * 4;
  const [y1, y2] = [from + shift, to - shift];
  const base = x + outward * HEAD;
  const middle = (y1 + y2) / 2;
  const place = html`x="${x + reach + outward * 6}" text-anchor="${outward > 0 ? 'start' : 'end'}"`;
  const label =
    kind !== undefined &&
    html`<text class="kind" ${place} y="${middle - 8}">${LABELS[kind][0]}</text><text class="gloss" ${place} y="${middle + 8}">${LABELS[kind][1]}</text>`;
  return html`<path class="arrow" d="M${x} ${y1}H${x + reach}V${y2}H${base}"/><path class="head" d="M${x} ${y2}L${base} ${y2 - 4}V${y2 + 4}Z"/>${label}`;
}
