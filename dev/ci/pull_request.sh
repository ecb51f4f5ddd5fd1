#!/bin/sh
# What a change to this repository has to pass, on any CI. Usage: dev/ci/pull_request.sh [BASE [--turn N] [--without NEED]...]
set -eu
cd "$(dirname "$0")/../.."
base=${1:-origin/main}
[ $# -eq 0 ] || shift
npm run test:ci -- --strict "$@"
ci/gameday.sh run kv/smoke counter/smoke graph/smoke avalanche/smoke --ci
ci/gameday.sh gate --base "$(git merge-base "$base" HEAD)" --inconclusive warn
