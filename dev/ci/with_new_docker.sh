#!/usr/bin/env bash
# Runs a command with Docker 26 of Debian 13 and Compose 5 of conda-forge. It needs root, micromamba, and a Debian with `docker.io`.
# The daemon and the command get a network namespace of their own, so that a Docker that runs already keeps its firewall rules.
# Nothing can be downloaded there: k6 and Prometheus must be in the tool cache.
# Usage: dev/ci/with_new_docker.sh npm test -- orchestrator/backends/compose
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin

if [ "${1:?name a command}" != --inside ]; then
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  chmod 755 "$work"
  "$(dirname "$0")/unpack_debian.sh" "$work" trixie docker.io docker-cli
  micromamba create --yes --quiet --prefix "$work/compose" --override-channels -c conda-forge docker-compose=5
  mkdir "$work/cli-plugins"
  ln -s "$work/compose/bin/docker-compose" "$work/cli-plugins"
  unshare --net --mount "$0" --inside "$work" "$@"
  exit
fi

work=$2
shift 2
# Compose 5 accepts neither Debian's buildx nor that of conda-forge, so it gets the classic builder.
export PATH=$work/usr/sbin:$work/usr/bin:$PATH DOCKER_HOST=unix://$work/docker.sock DOCKER_CONFIG=$work DOCKER_BUILDKIT=0
ip link set lo up
# The daemon would use a containerd that runs already, outside these namespaces.
mount -t tmpfs tmpfs /run
dockerd --host "$DOCKER_HOST" --data-root "$work/data" >"$work/dockerd.log" 2>&1 &
daemon=$!
trap 'kill "$daemon"; wait "$daemon" || true' EXIT
"$(dirname "$0")/wait_for_docker.sh" "$work/dockerd.log"
docker version --format 'Docker {{.Server.Version}}'
"$@"
