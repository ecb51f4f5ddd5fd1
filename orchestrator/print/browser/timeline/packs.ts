/** Unpacks the compressed rows of the page, and keeps those that were used last. */
import type { Pack } from '../../timeline/data.ts';

export const PACKS_KEPT = 40;

/** The packs follow the script. */
const packsArrived = new Promise((resolve) => addEventListener('DOMContentLoaded', resolve));

async function inflate<Row>(id: string): Promise<readonly Row[] | null> {
  await packsArrived;
  const base64 = document.querySelector<HTMLTemplateElement>(`#${id}`)?.content.textContent;
  if (!base64) return null;
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length);
  for (let place = 0; place < bytes.length; place += 1) bytes[place] = binary.charCodeAt(place);
  return new Response(new Response(bytes).body!.pipeThrough(new DecompressionStream('deflate'))).json();
}

/** Returns a function that resolves to the rows of a pack, or to null if the page lacks it. */
export function unpacker<Row>(name: string): (pack: Pack) => Promise<readonly Row[] | null> {
  const kept = new Map<number, Promise<readonly Row[] | null>>();
  return ({ id }) => {
    const rows = kept.get(id) ?? inflate<Row>(`${name}-${id}`);
    kept.delete(id);
    kept.set(id, rows);
    if (kept.size > PACKS_KEPT) kept.delete(kept.keys().next().value!);
    return rows;
  };
}
