#!/bin/sh
# Exports 100 pages of 1,000 rows each. The checkpoint is the number of the last page that is complete.
set -eu

page=${SCHEDULED_CHECKPOINT:-0}
if [ "$page" -gt 0 ]; then echo "resuming after page $page"; fi
mkdir -p pages
while [ "$page" -lt 100 ]; do
  page=$((page + 1))
  sleep "${SECONDS_PER_PAGE:-1}" # stands for a slow query
  # Each page has its own file, so writing it again after a crash does no harm.
  seq $((page * 1000 - 999)) $((page * 1000)) >"pages/$page.csv"
  echo "checkpoint $page" >&3
  echo "progress $page/100 page $page" >&3
done
sort -n pages/*.csv >export.csv
rm -r pages
echo 'result {"file": "export.csv"}' >&3
