#!/bin/sh
# Installs the programs of Debian that tests would otherwise be skipped for. Does nothing if all are there.
# Usage: dev/ci/install_programs.sh [--docker]
set -eu
missing=
command -v chromium >/dev/null || command -v google-chrome >/dev/null || missing="$missing chromium"
command -v jq >/dev/null || missing="$missing jq"
command -v ss >/dev/null || missing="$missing iproute2"
[ -x /usr/sbin/nft ] || missing="$missing nftables"
[ -x /sbin/mkfs.ext4 ] || missing="$missing e2fsprogs"
[ -x /sbin/losetup ] || missing="$missing mount"
command -v strace >/dev/null || missing="$missing strace"
# The images for examples/shop are made of these three.
[ -x /usr/sbin/nginx ] || missing="$missing nginx"
[ -x /usr/bin/redis-check-rdb ] || missing="$missing redis-tools"
ls /usr/lib/postgresql/*/bin/postgres >/dev/null 2>&1 || missing="$missing postgresql"
[ -x /usr/sbin/debootstrap ] || missing="$missing debootstrap"
command -v ps >/dev/null || missing="$missing procps"
command -v wget >/dev/null || missing="$missing wget"
command -v patch >/dev/null || missing="$missing patch"
# For the tests' Kubernetes cluster. Docker brings containerd.
command -v busybox >/dev/null || missing="$missing busybox-static"
[ -x /usr/lib/cni/ptp ] || missing="$missing containernetworking-plugins"
# For examples/kafka. It brings Java.
command -v mvn >/dev/null || missing="$missing maven"
[ "${1:-}" != --docker ] || [ -x /usr/sbin/dockerd ] || missing="$missing docker.io"
[ -n "$missing" ] || exit 0
[ "$(id -u)" -eq 0 ] || exec "$(dirname "$0")/../../ci/as_root.sh" "$0" "$@"
apt-get update -qq
# shellcheck disable=SC2086
DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $missing >/dev/null
