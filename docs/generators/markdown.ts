/** The pieces of Markdown that generated pages share. */

/** A whole page: its title, a note that it is generated, and the blocks. Empty blocks are left out. */
export function page(title: string, source: string, blocks: readonly string[]): string {
  const note = `<!-- Generated from ${source} by \`node docs/generate.ts\`. Do not edit. -->`;
  return `${[`# ${title}`, note, ...blocks].filter((block) => block !== '').join('\n\n')}\n`;
}

/** A table, or '' if it has no rows. */
export function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return '';
  const line = (cells: readonly string[]) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(header), `|${'---|'.repeat(header.length)}`, ...rows.map(line)].join('\n');
}

/** A list with bullets, or '' if it has no items. */
export function list(items: readonly string[]): string {
  return items.map((item) => `- ${item}`).join('\n');
}

export function code(text: string): string {
  return `\`${text}\``;
}

/** Escapes plain text, such as a line of help, so that Markdown shows it as it is. */
export function plain(text: string): string {
  return text.replace(/[\\`*<$[]/g, '\\$&');
}
