# In the secure overlay, busy connections through the Service move to the leader, and a rollout under load adds no node.
# shellcheck shell=sh
job='{"delay":"1h","queue":"steering","handler":"none"}'

# Creates $1 jobs, on one connection until a node closes it. Prints each status, and whether the leader responded.
# Further arguments are options of curl.
create_jobs() {
  count=$1
  shift
  api "/jobs#[1-$count]" --json "$job" --output /dev/null --write-out '%{http_code} %header{scheduled-db-leader}\n' "$@"
}

# Each connection reaches the leader with a probability of a third, so a client fails to in 1 of 10 million runs.
expect_clients_reach_leader() {
  : >forwarded.log
  for _ in $(seq 10); do
    create_jobs 320 >responses.log
    expect "the sequence of responses" "$(uniq responses.log | sed '1{/^201 false$/d;}')" '201 true'
    grep -c false responses.log >>forwarded.log || true
  done
  grep -qv '^0$' forwarded.log || fail "no client began at a follower"
  result "ten clients reached the leader after these numbers of writes: $(sort -n forwarded.log | xargs)"
}

all_members_are_up() {
  [ "$(api /debug/cluster | json '*{server["status"] for server in it["servers"]}')" = up ]
}

record_cpu() {
  while sleep 5; do
    printf '%s\n' "$(field "hpa/$SET-hpa" '.status.currentMetrics[0].resource.current.averageValue')" >>cpu.log
  done
}

add_components secure no-monitoring
deploy secure
use_admin_key
await_members 3
kubectl exec "$SET-0" -- cat /proc/1/cmdline >command.log
grep -aq io.scheduleddb.server command.log || fail "the pod's first process isn't the node"
! grep -aq small-cpu-limit command.log || fail "the node runs without the optimizing compiler"
await 60 "the members' statuses" all_members_are_up
expect_clients_reach_leader

in_background record_cpu
start_load
kubectl rollout restart "statefulset/$SET"
await_rollout
await 60 "the members' statuses" all_members_are_up
expect_clients_reach_leader
# The autoscaler reacts after a minute.
create_jobs 4500 --rate 50/s --fail >/dev/null
check_load
expect "the number of replicas after a rollout" "$(replicas)" 3
expect_no_restarts
grep -q m cpu.log || fail "the autoscaler had no metrics"
result "the nodes used at most $(sort -n cpu.log | tail -n 1) of CPU on average"
