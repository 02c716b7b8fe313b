# Sourced by backups.sh: keeps the archive of `scheduled-db backup --follow` in BACKUP_DESTINATION.
# For a remote, the archiver writes to a local spool. Files are only ever copied from there, never synchronized, and the
# remote's retention depends only on the remote's own files. An empty spool or a new cluster thus can't delete anything.
# shellcheck shell=sh disable=SC2154 # backups.sh sets folder and work

UPLOAD_PERIOD_SECONDS=20
UPLOAD_BATCH_FILES=500
PRUNE_PERIOD_SECONDS=3600
archive=$folder/archive
case $folder in
  /*) spool=$archive spool_keep=${BACKUP_ARCHIVE_DAYS}d ;;
  # The archiver takes at least one base per period, so a shorter one would multiply the uploads.
  *) spool=$work/archive spool_keep=6h ;;
esac

# Lists the spool's complete files with the extension $1. Only log files are in the directories of hours.
spooled() {
  find "$spool" -maxdepth "$([ "$1" = db ] && echo 2 || echo 3)" -name '.*' -prune -o -name "*.$1" -printf '%P\n' | sort
}

# Uploads the new files with the extension $1, in order, so that an interruption leaves no gap. The list stored.$1
# replaces a listing of the remote.
upload() {
  stored=$work/stored.$1
  exec 8>"$stored.lock"
  flock 8
  touch "$stored"
  spooled "$1" >"$stored.next"
  if [ "$spool" != "$archive" ]; then
    comm -23 "$stored.next" "$stored" | head -n $UPLOAD_BATCH_FILES >"$stored.batch"
    [ -s "$stored.batch" ] || return 0
    rclone copy --files-from-raw "$stored.batch" --no-traverse --size-only --check-first --order-by name --transfers 1 \
      --contimeout 10s --timeout 1m --retries 1 "$spool" "$archive"
    comm -12 "$stored.next" "$stored" | sort -o "$stored.next" - "$stored.batch"
  fi
  mv "$stored.next" "$stored"
  write_metrics "$(date -u +%s -d "$(recovery_point)")" "$(earliest_time)"
}

# Prints the time up to which the stored log files continue a stored base without a gap.
recovery_point() {
  touch "$work/stored.db" "$work/stored.log"
  # A week has over 100,000 log files, for which regular expressions with groups take seconds.
  awk -F/ 'BEGIN { time = "19700101T000000" }
    { parts = split($NF, name, "-"); end = name[parts] + 0 }
    name[1] == "base" { last[$1] = end; if (name[2] > time) time = name[2] }
    NF == 3 && $1 in last && name[2] + 0 <= last[$1] && end >= last[$1] { last[$1] = end; if (name[1] > time) time = name[1] }
    END { print time }' "$work/stored.db" "$work/stored.log" | readable
}

# Prints the Unix time of the oldest stored base of the cluster that has the newest one, or nothing if there is none.
# The list kept.db has the remote's oldest bases, which the spool has deleted.
earliest_time() {
  touch "$work/kept.db"
  cluster=$(sort -t/ -k2 "$work/stored.db" | tail -n 1 | cut -d/ -f1)
  [ -n "$cluster" ] || return 0
  oldest=$(grep -h "^$cluster/" "$work/stored.db" "$work/kept.db" | sort | head -n 1 | readable)
  # The name's fraction of a second is rounded up.
  echo $(($(date -u +%s -d "$oldest") + 1))
}

# Converts the times of file names to RFC 3339.
readable() {
  sed -E 's/.*([0-9]{4})(..)(..)T(..)(..)(..).*/\1-\2-\3T\4:\5:\6Z/'
}

# Prints the names in directory $1 of the archive that match the regular expression $2, oldest first.
entries() {
  found=$(rclone lsf --dir-slash=false "$archive/$1") || [ $? -eq 3 ] || fail "$archive/$1 can't be listed"
  printf '%s\n' "$found" | grep -Ex "$2" | sort
}

clusters() {
  entries '' '[0-9a-f-]{36}'
}

# Sets bases and hours to those of cluster $1.
read_cluster() {
  bases=$(entries "$1" 'base-[0-9T.]+Z-[0-9]+\.db')
  hours=$(entries "$1" '[0-9]{8}T[0-9]{2}')
}

# Selects what a restore of cluster $1 to time $2 reads: the last two bases until then, in case one is damaged, and
# the log from first_hour on. A base is named after the end of its download, so its log can start in an earlier hour.
select_chain() {
  read_cluster "$1"
  limit=$(date -u -d "$2" +%Y%m%dT%H%M%S.%3NZ)
  selected=$(echo "$bases" | awk -F- -v limit="$limit" '$2 <= limit' | tail -n 2)
  base=$(echo "$selected" | head -n 1) first_hour=''
  for first_hour in $(echo "$hours" | awk -v time="${base#base-}" '$0 < time' | sort -r); do
    logs=$(entries "$1/$first_hour" '.*\.log')
    if echo "$logs" | awk -F- -v last="${base##*-}" '{ exit !(NF && $2 + 0 <= last + 0) }'; then break; fi
  done
}

# Deletes what a restore to any time in the last BACKUP_ARCHIVE_DAYS doesn't need. Each cluster keeps its last chain.
prune() {
  [ "$BACKUP_ARCHIVE_DAYS" -gt 0 ] || return 0
  all=$(clusters)
  : >"$work/kept.next"
  for cluster in $all; do
    select_chain "$cluster" "$BACKUP_ARCHIVE_DAYS days ago"
    echo "$bases" | awk -v base="$base" -v cluster="$cluster" 'NF && $0 >= base { print cluster "/" $0; exit }' >>"$work/kept.next"
    for old in $(echo "$bases" | awk -v base="$base" '$0 < base'); do
      rclone deletefile "$archive/$cluster/$old"
      echo "Deleted $archive/$cluster/$old"
    done
    for old in $(echo "$hours" | awk -v hour="$first_hour" '$0 < hour'); do
      rclone delete --rmdirs --include '*.log' "$archive/$cluster/$old"
    done
  done
  mv "$work/kept.next" "$work/kept.db"
  # Replaces uploaded files that the remote has lost. This lists only the spool's directories.
  touch "$work/stored.db" "$work/stored.log"
  rclone copy --size-only --files-from-raw "$work/stored.db" --files-from-raw "$work/stored.log" "$spool" "$archive"
}

# Runs the command $2... forever, with $1 seconds between runs.
repeat() {
  pause=$1
  shift
  while true; do
    "$@" || echo "backups: \"$*\" failed, and is retried in $pause seconds" >&2
    sleep "$pause"
  done
}

follow() {
  repeat "$FIRST_RETRY_SECONDS" scheduled-db backup --follow --output "$spool" --keep "$spool_keep" &
  # Bases have their own loop, so that a long upload doesn't delay the log files.
  repeat $UPLOAD_PERIOD_SECONDS sh "$0" upload db &
  repeat $UPLOAD_PERIOD_SECONDS sh "$0" upload log &
  if [ "$spool" != "$archive" ]; then repeat $PRUNE_PERIOD_SECONDS sh "$0" prune & fi
  # The spool is deleted together with the pod.
  trap 'sh "$0" upload log; exit' TERM
  wait
}

list_archives() {
  all=$(clusters)
  for cluster in $all; do
    read_cluster "$cluster"
    [ -n "$bases" ] || continue
    logs=$(entries "$cluster/$(echo "$hours" | tail -n 1)" '.*\.log')
    echo "archive/$cluster from $(echo "$bases" | head -n 1 | readable)" \
      "to $(printf '%s\n' "$bases" "$logs" | readable | sort | tail -n 1)"
  done
}

# Filters the output of list_archives, and prints the IDs of the clusters that cover time $1.
clusters_at() {
  awk -v time="$(date -u -d "$1" +%Y-%m-%dT%H:%M:%SZ)" '$3 <= time && time <= $5 { print substr($1, 9) }'
}

# Prints patterns for the files that select_chain has selected.
selected_files() {
  echo "$selected"
  # The entries just before the limit can be in a file of the next hour.
  echo "$hours" | awk -v first="$first_hour" -v limit="$limit" 'NF && $0 >= first { print $0 "/*.log" } $0 > limit { exit }'
}

# Writes a tar file with the part of archive $1 that a restore to time $2 needs. Without $2, that is the latest state.
fetch_archive() {
  [ "$BACKUP_ARCHIVE_DAYS" -eq 0 ] || timeout 1m sh "$0" upload log ||
    echo "backups: the newest log files couldn't be uploaded, and are left out" >&2
  available=$(list_archives)
  [ -n "$available" ] || fail "$archive has no base"
  cluster=$(echo "$available" | awk -v name="$1" 'name == "archive" || name == $1 { print substr($1, 9) }')
  if [ -n "$2" ] && [ "$(echo "$cluster" | wc -w)" -gt 1 ]; then cluster=$(echo "$available" | clusters_at "$2"); fi
  [ "$(echo "$cluster" | wc -w)" -eq 1 ] || fail "the name is \"$1\", but must be one of these:
$available"
  # A fixed name lets the next download replace the remains of an interrupted one.
  rm -rf "$work/fetch"
  trap 'rm -rf "$work/fetch"' EXIT
  select_chain "$cluster" "${2:-9999-01-01}"
  [ -n "$base" ] || fail "archive/$cluster has no base at or before $2:
$available"
  wanted=$(selected_files)
  # A restore to an earlier time counts the jobs that it discards in the latest state.
  select_chain "$cluster" 9999-01-01
  printf '%s\n' "$wanted" "$(selected_files)" 'clock-*.log' | sed 's|^|/|' |
    rclone copy --include-from - --transfers 16 "$archive/$cluster" "$work/fetch/$cluster"
  tar -C "$work/fetch" -c "$cluster"
}
