/** Stands in for a k6 that is newer than the tested one, with the real binary behind it. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Imitates how later releases differ, as their source shows. From 1.4, the relative imports of a script on stdin start at `/`.
 * From 2.1, a lone `vus` is a number of iterations, and native histograms are a feature; the old variable is to be removed.
 */
const DIFFERENCES = String.raw`
export K6_AUTO_EXTENSION_RESOLUTION=false K6_PROMETHEUS_RW_TREND_AS_NATIVE_HISTOGRAM=false
[ "$K6_FEATURES" != native-histograms ] || K6_PROMETHEUS_RW_TREND_AS_NATIVE_HISTOGRAM=true
input=$(mktemp "$folder/input.XXXXXX") script=
for word; do case $word in -|*.js|*.ts) script=$word;; esac; done
[ "$script" != - ] || cat > "$input"
if ! tar tf "$input" 2>/dev/null | grep -q metadata.json; then
  sed -E 's#(import|from) "\.\.?/#\1 "/#' "$input" > "$input.js" && mv "$input.js" "$input"
  own=$("$real" inspect --include-system-env-vars "$script" < "$input" 2>/dev/null)
  users=$(echo "$own" | sed -nE 's/^  "vus": ([0-9]+),/\1/p')
  if [ -n "$users" ] && [ "$(echo "$own" | grep -cE '^  "(duration|iterations|stages)": null')" = 3 ]; then
    export K6_VUS=$users K6_ITERATIONS=$users
  fi
fi
exec < "$input"
rm "$input"
`;

/**
 * Writes `k6` into the folder, and returns its path. It notes each of its commands in the file `calls` beside it.
 * @param real the path of the tested k6
 * @param defect lines of shell that run before the real k6, which is `$real`
 */
export function writeNewerK6(folder: string, real: string, defect = ''): string {
  const path = join(folder, 'k6');
  const head = `#!/bin/sh\nreal='${real}' folder='${folder}'\n[ "$1" != version ] || { echo 'k6 v2.2.0 (go1.26)'; exit; }\necho "$1" >> "$folder/calls"`;
  mkdirSync(folder, { recursive: true });
  writeFileSync(path, `${head}${DIFFERENCES}${defect}\nexec "$real" "$@"\n`, { mode: 0o755 });
  return path;
}

/** Lines for `defect` that take a flag out of the arguments, or put another in its place. */
export function replacingFlag(flag: string, other = ''): string {
  return `for word; do shift; if [ "$word" = '${flag}' ]; then set -- "$@" ${other}; else set -- "$@" "$word"; fi; done`;
}
