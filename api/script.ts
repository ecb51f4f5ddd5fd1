/** The environment that `gameday script` passes to the scripts that it runs. */

/** The variable with the nodes' URLs, separated by spaces. */
export const NODES_VARIABLE = 'GAMEDAY_NODES';

/** Returns the base URLs of the running cluster's nodes, in order. Throws if the variable is unset or empty. */
export function nodeUrls(): readonly string[] {
  const urls = process.env[NODES_VARIABLE]?.split(' ').filter((url) => url !== '') ?? [];
  if (urls.length > 0) return urls;
  throw new Error(
    `the addresses of the nodes are missing: run this file with \`gameday script <file>\` while a cluster is up, or set $${NODES_VARIABLE} to their URLs`,
  );
}
