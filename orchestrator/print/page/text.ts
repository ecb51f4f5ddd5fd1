/** Renders the texts of a document. */
import { html, type Markup } from '../../../basics/markup.ts';
import { type Piece, piecesOf, type Text } from '../document.ts';

/** An anchor or a relative path. The record of a downloaded run must not make a link to anything else. */
export const OWN_LINK = /^[#.\w][^:\\]*$/;

/** Renders a text in which backticks mean code, as they do in Markdown. What stands in quotes is a user's, and stays as it is. */
export function renderSentence(text: Text): Markup {
  const withCode = (piece: Piece): Piece[] =>
    piece.look === undefined
      ? piece.text
          .split(/(`[^`]+`|"[^"]*")/)
          .map((part, place) =>
            place % 2 === 1 && part.startsWith('`')
              ? { text: part.slice(1, -1), look: 'code' }
              : { ...piece, text: part },
          )
      : [piece];
  return renderText(piecesOf(text).flatMap(withCode));
}

export function renderText(text: Text): Markup {
  return html`${piecesOf(text).map((piece) =>
    OWN_LINK.test(piece.href ?? '') ? html`<a href="${piece.href}">${renderPiece(piece)}</a>` : renderPiece(piece),
  )}`;
}

function renderPiece({ text, look, mark }: Piece): Markup {
  if (look === 'code') return html`<code>${text}</code>`;
  if (look === 'strong') return html`<b>${text}</b>`;
  if (look === 'marked') return html`<mark>${text}</mark>`;
  if (look === 'muted') return html`<span class="labels">${text}</span>`;
  return mark === undefined
    ? html`${text}`
    : html`<span class="${look ?? 'result'}" data-outcome="${mark}">${text}</span>`;
}
