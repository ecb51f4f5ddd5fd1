#!/bin/sh
# Lets a hosted Linux runner of GitHub make partitions: installs what is missing, and allows user namespaces, which Ubuntu
# restricts. Such a runner is deleted after the job. No other machine is changed. It never fails, since most scenarios need
# none of this, and Gameday says what the others lack.
set -u
as_root() { sh "$(dirname "$0")/as_root.sh" "$@" </dev/null; }
has() { PATH="$PATH:/usr/sbin:/sbin" command -v "$1" >/dev/null; }

[ "${RUNNER_ENVIRONMENT:-}" = github-hosted ] && [ "${RUNNER_OS:-}" = Linux ] || exit 0
# Neither a runner without sudo nor a container that is not privileged has any use for the rest.
as_root unshare --net true 2>/dev/null || exit 0

missing=
has nft || missing="$missing nftables"
has ip || missing="$missing iproute2"
has mkfs.ext4 || missing="$missing e2fsprogs"
if [ -n "$missing" ]; then
  install="apt-get update -qq; apt-get install -y -qq --no-install-recommends$missing"
  as_root env DEBIAN_FRONTEND=noninteractive sh -c "$install" >/dev/null ||
    echo "::warning::could not install$missing: if a scenario needs that, install it in an earlier step"
fi

restriction=kernel.apparmor_restrict_unprivileged_userns
if [ "$(id -u)" -ne 0 ] && [ "$(as_root sysctl -n $restriction 2>/dev/null)" = 1 ]; then
  as_root sysctl -w $restriction=0 ||
    echo "::warning::could not allow user namespaces: for a partition, give the action \`root: true\`"
fi
