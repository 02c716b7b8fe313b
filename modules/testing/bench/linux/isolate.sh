#!/bin/sh
# Runs a command in a new network namespace that has only loopback, so that ServiceAddress changes no rule of the host.
# The command and its children load slow-sync.c, which adds no delay until SlowSyncs sets one.
set -eu

if [ "$(id -u)" != 0 ] || ! command -v nft >/dev/null || ! command -v ip >/dev/null || ! command -v cc >/dev/null; then
  echo "This benchmark needs root, nft, ip and cc. On Debian: apt-get install nftables iproute2 gcc libc6-dev" >&2
  exit 1
fi

directory=$(mktemp -d)
trap 'rm -r "$directory"' EXIT
trap 'exit 1' INT TERM
cc -O2 -Wall -shared -fPIC -o "$directory/slow-sync.so" "$(dirname "$0")/slow-sync.c" -ldl
truncate -s 16 "$directory/syncs"
# PostgreSQL runs as nobody.
chmod 755 "$directory" "$directory/slow-sync.so"
chown nobody "$directory/syncs"

unshare --net sh -c 'ip link set lo up && exec "$@"' sh \
  env LD_PRELOAD="$directory/slow-sync.so" BENCH_SYNC_FILE="$directory/syncs" "$@"
