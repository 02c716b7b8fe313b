#!/bin/sh
# Keeps verified backups of a cluster in BACKUP_DESTINATION, which is a directory or an rclone remote.
#   backups.sh run          makes the scheduled backups or, with BACKUP_ARCHIVE_DAYS, the archive, and serves metrics
#   backups.sh check        makes a backup if one is due, and updates the metrics
#   backups.sh now          makes a backup
#   backups.sh list         lists the backups, oldest first
#   backups.sh fetch NAME   writes a backup to standard output; the name "latest" selects the newest
#   backups.sh archives     lists the archive's clusters, with the times that they cover
#   backups.sh fetch archive[/CLUSTER] [TIME]   writes the files that a restore needs to standard output, as a tar file
# The destination holds all state: a file gets its final name only after it has been read back and compared.
set -eu
umask 077
export LC_ALL=C RCLONE_CONFIG=/dev/null
PATH=$PATH:/tools

CHECK_PERIOD_SECONDS=300
# The pod starts together with the nodes, so its first attempt can precede them.
FIRST_RETRY_SECONDS=5
work=${BACKUP_WORK_DIR:-/work}
export TMPDIR="$work"

fail() {
  echo "backups: $1" >&2
  exit 1
}

# Fails unless variable $1, whose value is $2, matches the regular expression $3. $4 describes the allowed values.
require() {
  printf '%s\n' "$2" | grep -Eqx "$3" || fail "$1 is \"$2\", but must be $4"
}

require BACKUP_DESTINATION "${BACKUP_DESTINATION:-}" '/.*|[^/]*:.+' 'an absolute path or a remote such as :s3:bucket'
require BACKUP_INTERVAL_HOURS "${BACKUP_INTERVAL_HOURS:-}" '1|2|3|4|6|8|12|24' '1, 2, 3, 4, 6, 8, 12 or 24'
require BACKUP_HOUR "${BACKUP_HOUR:-}" '1?[0-9]|2[0-3]' 'an hour from 0 to 23'
require BACKUP_KEEP "${BACKUP_KEEP:-}" '[1-9][0-9]{0,3}' 'a number from 1 to 9999'
require BACKUP_ARCHIVE_DAYS "${BACKUP_ARCHIVE_DAYS:=0}" "$(seq -s '|' 0 366)" 'a number from 0 to 366'
# The archiver writes a file at least once a minute.
interval=$((BACKUP_ARCHIVE_DAYS > 0 ? 60 : BACKUP_INTERVAL_HOURS * 3600))
# Each cluster has its own directory, so that clusters can share a destination.
folder=${BACKUP_DESTINATION%/}/$POD_NAMESPACE/$STATEFULSET
# shellcheck source=archive.sh
. "$(dirname "$0")/archive.sh"

list() {
  # rclone exits with 3 if the directory doesn't exist yet.
  files=$(rclone lsf --files-only "$folder" 2>"$work/list.log") || [ $? -eq 3 ] ||
    fail "$folder can't be listed: $(tail -n 1 "$work/list.log")"
  printf '%s\n' "$files" | sed -En '/^backup-[0-9]{8}T[0-9]{6}Z\.db$/p' | sort
}

# Prints the Unix time of the newest backup, or 0 if there is none.
newest_time() {
  names=$(list) || return
  if [ -z "$names" ]; then
    echo 0
  else
    date -u +%s -d "$(echo "$names" | sed -En '$s/backup-(.{8})T(..)(..)(..)Z\.db/\1 \2:\3:\4/p')"
  fi
}

# Publishes $1 as the time of the newest backup and, for an archive, $2 as the earliest time that can be restored.
write_metrics() {
  cat >"$work/metrics.$$" <<EOF
# HELP scheduled_db_backup_last_success_timestamp_seconds When the newest verified backup was made; 0 if there is none
# TYPE scheduled_db_backup_last_success_timestamp_seconds gauge
scheduled_db_backup_last_success_timestamp_seconds{statefulset="$STATEFULSET"} $1
# HELP scheduled_db_backup_interval_seconds The time between scheduled backups
# TYPE scheduled_db_backup_interval_seconds gauge
scheduled_db_backup_interval_seconds{statefulset="$STATEFULSET"} $interval
EOF
  [ -z "${2:-}" ] || cat >>"$work/metrics.$$" <<EOF
# HELP scheduled_db_backup_earliest_timestamp_seconds The earliest time to which the archive can restore the cluster
# TYPE scheduled_db_backup_earliest_timestamp_seconds gauge
scheduled_db_backup_earliest_timestamp_seconds{statefulset="$STATEFULSET"} $2
EOF
  mv "$work/metrics.$$" "$work/public/metrics.txt"
}

back_up() {
  started=$(date +%s)
  name=backup-$(date -u -d "@$started" +%Y%m%dT%H%M%SZ).db
  rm -rf "$work/download"
  mkdir "$work/download"
  scheduled-db backup --output "$work/download/$name"
  # A fixed name lets the next upload replace the remains of an interrupted one.
  rclone copyto --ignore-times --inplace "$work/download/$name" "$folder/unverified"
  rclone cat "$folder/unverified" | cmp - "$work/download/$name" || fail "the stored copy of $name differs"
  rclone moveto "$folder/unverified" "$folder/$name"
  case $folder in /*) sync "$folder/$name" "$folder" ;; esac
  rm -r "$work/download"
  write_metrics "$started"
  echo "Stored and verified $folder/$name"

  names=$(list)
  for old in $(echo "$names" | grep -vx "$name" | head -n "-$((BACKUP_KEEP - 1))"); do
    rclone deletefile "$folder/$old"
    echo "Deleted $folder/$old"
  done
}

# Backs up unless the newest backup is from the current period. Periods start at BACKUP_HOUR.
check() {
  newest=$(newest_time)
  write_metrics "$newest"
  now=$(date +%s)
  if [ "$newest" -lt $((now - (now - BACKUP_HOUR * 3600) % interval)) ]; then back_up; fi
}

run() {
  write_metrics 0
  rclone serve http --addr "${BACKUP_METRICS_ADDRESS:-:9102}" --dir-cache-time 0s "$work/public" &
  if [ "$BACKUP_ARCHIVE_DAYS" -gt 0 ]; then follow; fi
  trap exit TERM
  backoff=$FIRST_RETRY_SECONDS
  while true; do
    # A hung transfer must not block all later backups.
    timeout "${BACKUP_INTERVAL_HOURS}h" sh "$0" check &
    if wait $!; then
      delay=$CHECK_PERIOD_SECONDS backoff=$FIRST_RETRY_SECONDS
    else
      delay=$backoff backoff=$((backoff * 2 < CHECK_PERIOD_SECONDS ? backoff * 2 : CHECK_PERIOD_SECONDS))
      echo "backups: the backup failed, and is retried in $delay seconds" >&2
    fi
    sleep "$delay" &
    wait $!
  done
}

fetch() {
  names=$(list)
  name=$1
  if [ "$name" = latest ]; then name=$(echo "$names" | tail -n 1); fi
  if [ -z "$names" ] && [ "$BACKUP_ARCHIVE_DAYS" -gt 0 ]; then
    fail "$folder has an archive instead of backup files. Make a file with \"backups.sh now\", or run: scripts/deploy restore $STATEFULSET $POD_NAMESPACE archive"
  fi
  if [ -z "$name" ] || ! echo "$names" | grep -Fqx -- "$name"; then fail "$folder has no backup \"$1\""; fi
  rclone cat "$folder/$name"
}

# Waits until no other backup is in progress.
lock() {
  exec 9>"$work/lock"
  flock 9
}

mkdir -p "$work/public"
if [ "$BACKUP_ARCHIVE_DAYS" -gt 0 ]; then mkdir -p "$spool"; fi
case ${1:-} in
  run) run ;;
  check) lock; check ;;
  now) lock; back_up ;;
  list) list ;;
  archives) list_archives ;;
  fetch) case ${2:-} in archive*) lock; fetch_archive "$2" "${3:-}" ;; *) fetch "${2:-}" ;; esac ;;
  # The steps that `run` repeats for the archive.
  upload) upload "$2" ;;
  prune) prune ;;
  *) fail "unknown action \"${1:-}\"; expected run, check, now, list, archives or fetch" ;;
esac
