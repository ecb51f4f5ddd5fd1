#!/bin/sh
# Runs `gameday run`, `gate` or `drill` in a CI job, and exits with its code. It prints one line for each result, and gathers the runs, an
# index.html and a summary.md in .gameday/reports, or in $GAMEDAY_REPORTS. With --as-root as the first word, Gameday runs as root.
set -eu
root=$(CDPATH='' cd "$(dirname "$0")/.." && pwd)
# An installed package has no such file.
if [ -f "$root/bin/install.mjs" ]; then node "$root/bin/install.mjs"; fi
if [ "${1:-}" = --as-root ]; then
  shift
  # Without sudo the job ends here, with the reason as its last line.
  sh "$root/ci/as_root.sh" node --version >/dev/null
  set -- sh "$root/ci/as_root.sh" node "$root/bin/gameday.mjs" "$@"
else
  set -- node "$root/bin/gameday.mjs" "$@"
fi
"$@" --json | node "$root/ci/summary.mjs" "${GAMEDAY_REPORTS:-.gameday/reports}"
