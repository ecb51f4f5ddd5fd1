const { DATABASE_URL, DATABASE_PASSWORD } = process.env;

/** Resolves with the answer, or with undefined if there is no such row. Throws after one second. */
export async function ask(method, path, body) {
  const response = await fetch(DATABASE_URL + path, {
    method,
    body,
    headers: { authorization: DATABASE_PASSWORD },
    signal: AbortSignal.timeout(1000),
  });
  const text = await response.text();
  if (response.status === 404) return undefined;
  if (!response.ok) throw new Error(`the database answered ${response.status}: ${text}`);
  return text;
}
