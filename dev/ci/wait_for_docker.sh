#!/bin/sh
# Waits until a Docker daemon answers, and shows its log if it does not.
# Usage: dev/ci/wait_for_docker.sh LOG
for _ in $(seq 60); do
  if docker ps >/dev/null 2>&1; then exit 0; fi
  sleep 1
done
echo 'error: Docker did not start within a minute. Its log:' >&2
cat "$1" >&2
exit 1
