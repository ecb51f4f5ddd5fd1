#!/usr/bin/env bash
# Unpacks packages of a newer Debian into a folder, and leaves this machine's packages and lists as they are.
# Usage: dev/ci/unpack_debian.sh FOLDER RELEASE PACKAGE...
set -euo pipefail
mkdir -p "$1/lists/partial"
cd "$1"
# shellcheck disable=SC2016
mirror=$(apt-get indextargets --no-release-info --format '$(REPO_URI)' | grep '/debian/$' | sed -n 1p)
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $2 main" >sources.list
options=(-qq -o "Dir::Etc::SourceList=$PWD/sources.list" -o Dir::Etc::SourceParts=-)
options+=(-o "Dir::State::Lists=$PWD/lists" -o "Dir::Cache=$PWD" -o APT::Sandbox::User=root)
apt-get "${options[@]}" update
apt-get "${options[@]}" download "${@:3}"
for package in *.deb; do dpkg --extract "$package" .; done
