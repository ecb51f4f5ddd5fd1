/** Parses a text that has passed the schema. A failure is a bug: the schema's pattern and the parser disagree. */
export function parsed<T>(text: string, parser: (text: string) => T | undefined): T {
  const value = parser(text);
  if (value === undefined) throw new Error(`"${text}" passed the schema and cannot be parsed`);
  return value;
}
