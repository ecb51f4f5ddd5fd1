#!/usr/bin/env bash
# Runs a command with Docker 26 of Debian 13 and Compose 5 of conda-forge. It needs root, micromamba, and a Debian with `docker.io`.
# The daemon and the command get a network namespace of their own, so that a Docker that runs already keeps its firewall rules.
# Nothing can be downloaded there: k6 and Prometheus must be in the tool cache.
# Usage: dev/ci/with_new_docker.sh npm test -- orchestrator/backends/compose
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin

unpack_docker() {
  local mirror options package
  # shellcheck disable=SC2016
  mirror=$(apt-get indextargets --no-release-info --format '$(REPO_URI)' | grep '/debian/$' | sed -n 1p)
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror trixie main" >sources.list
  mkdir -p lists/partial
  options=(-qq -o "Dir::Etc::SourceList=$PWD/sources.list" -o Dir::Etc::SourceParts=-)
  options+=(-o "Dir::State::Lists=$PWD/lists" -o "Dir::Cache=$PWD" -o APT::Sandbox::User=root)
  apt-get "${options[@]}" update
  apt-get "${options[@]}" download docker.io docker-cli
  for package in *.deb; do dpkg --extract "$package" .; done
}

install_compose() {
  micromamba create --yes --quiet --prefix "$PWD/compose" --override-channels -c conda-forge docker-compose=5
  mkdir cli-plugins
  ln -s "$PWD/compose/bin/docker-compose" cli-plugins
}

if [ "${1:?name a command}" != --inside ]; then
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  chmod 755 "$work"
  cd "$work"
  unpack_docker
  install_compose
  cd "$OLDPWD"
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
