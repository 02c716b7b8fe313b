# Sourced from the top of the project: stops a script early if this machine lacks what it would need minutes later.
# shellcheck shell=sh

unsuitable() {
  echo "$(basename "$0"): $1" >&2
  exit 1
}

# Prints the free kilobytes in the directory $1, or nothing if they are unknown.
free_space() {
  df -P -k "$1" 2>/dev/null | sed -n '2s/.* \([0-9][0-9]*\)  *[0-9][0-9]*% .*/\1/p'
}

# Succeeds if /dev/shm has $1 MB of free space, and programs can run from it.
has_memory_directory() {
  free=$(free_space /dev/shm)
  [ "${free:-0}" -ge $(($1 * 1024)) ] && [ -w /dev/shm ] && ! grep -q -s '^[^ ]* /dev/shm .*noexec' /proc/mounts
}

# Requires $2 MB of free space in the directory $1. $3 is a further remedy.
require_space() {
  free=$(free_space "$1")
  [ -z "$free" ] || [ "$free" -ge $(($2 * 1024)) ] ||
    unsuitable "$1 has $((free / 1024)) MB free, but $2 MB are needed. Free some space${3:+, or $3}."
}

# Requires a limit of at least $1 open files. Only the hard limit counts, because the soft limit is raised to it.
# shellcheck disable=SC3045 # every sh on Linux and macOS has these options
require_open_files() {
  limit=$(ulimit -H -n)
  [ "$limit" = unlimited ] || [ "$limit" -ge "$1" ] ||
    unsuitable "the limit on open files is $limit, but $1 are needed. Raise the hard limit (ulimit -H -n), for example
with nofile in /etc/security/limits.conf, and log in again."
  limit=$(ulimit -S -n)
  [ "$limit" = unlimited ] || [ "$limit" -ge "$1" ] || ulimit -S -n "$1"
}

# Succeeds if a program listens on port $1 of the loopback address. Without bash, every port seems free.
is_port_taken() {
  bash -c ': <"/dev/tcp/127.0.0.1/$1"' bash "$1" 2>/dev/null
}
