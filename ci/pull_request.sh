#!/bin/sh
# What a change to this repository has to pass, on any CI. Usage: ci/pull_request.sh [BASE]
set -eu
cd "$(dirname "$0")/.."
npm test
ci/gameday.sh run kv/smoke counter/smoke graph/smoke avalanche/smoke --ci
ci/gameday.sh gate --base "$(git merge-base "${1:-origin/main}" HEAD)" --inconclusive warn
