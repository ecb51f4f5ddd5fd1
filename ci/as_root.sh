#!/bin/sh
# Runs a command as root, with the caller's PATH, HOME and other variables. Usage: ci/as_root.sh COMMAND...
# The variables go through a private file: sudo-rs cannot keep a whole environment, and a command line would show tokens.
set -eu
[ $# -gt 0 ] || { echo "usage: $0 COMMAND..." >&2; exit 2; }
[ "$(id -u)" -ne 0 ] || exec "$@"
if ! { sudo -n true 2>/dev/null || { [ -t 0 ] && sudo true; }; }; then
  echo "error: $1 has to run as root, and $(id -un) cannot use sudo here: allow sudo without a password, or run the job as root" >&2
  exit 4
fi
variables=$(mktemp)
(
  unset USER LOGNAME SUDO_USER SUDO_UID SUDO_GID SUDO_COMMAND
  export -p
) >"$variables"
# shellcheck disable=SC2016
exec sudo /bin/sh -c '. "$1" && rm "$1" && shift && exec "$@"' sh "$variables" "$@"
