#!/bin/sh
# A script that uses only the commands of release 1.0. The arguments are the executable, the script's name, the
# receiver's URL and the nodes' URLs. See ReleasedClients.
set -eu
program=$1 name=$2 receiver=$3
shift 3
nodes=$*

# Runs a command, and repeats it on the next node if one is unreachable (exit code 69).
cli() {
  for node in $nodes; do
    status=0
    "$program" --server "$node" "$@" || status=$?
    [ $status = 69 ] || break
  done
  return "$status"
}

echo "queues: [{name: $name, concurrency: 1}]" >jobs.yaml
cli apply -f jobs.yaml

round=0
while [ ! -e stop ]; do
  round=$((round + 1))
  cli jobs create "$name-$round" --at 2026-01-01T00:00:00Z --url "$receiver/" --queue "$name"
  echo "expect $name-$round"
  cat >jobs.yaml <<END
queues:
  - {name: $name, concurrency: $round}
jobs:
  - {id: $name-report, cron_expression: 0 9 1 1 *, webhook_url: "$receiver/", payload: $round}
END
  cli apply -f jobs.yaml
  cli jobs history "$name-$round"
  echo round
  sleep 1
  # The next round starts with another node.
  nodes="${nodes#* } ${nodes%% *}"
done
cli jobs progress --queue "$name" --wait
cli jobs get "$name-report"
cli failures list
cli queues list -o yaml >queues.yaml
cli apply -f queues.yaml --dry-run
