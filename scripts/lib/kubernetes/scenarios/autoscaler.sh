# The production overlay's autoscaler adds a node under overload, but not at ten jobs per second.
# shellcheck shell=sh
utilization() {
  field "hpa/$SET-hpa" '.status.currentMetrics[0].resource.current.averageUtilization'
}

# At production's CPU limit, an overload would need three free cores. These values are staging's, in the same ratio.
sed -i 's/cpu: 200m/cpu: 100m/; s/cpu: 1000m/cpu: 500m/' k8s/overlays/production/kustomization.yaml
deploy minimal
start_load
# The autoscaler reacts after a minute.
for _ in $(seq 12); do
  sleep 15
  printf '%s\n' "$(utilization)" >>utilization.log
  expect "the number of replicas under light load" "$(replicas)" 3
done
result "under light load, the CPU utilization was at most $(sort -n utilization.log | tail -n 1)% of the request"
check_load

# 2,000 calls per second are more than three nodes with this limit can make and record.
seq 2000 | sed "s|.*|{\"interval\":\"1s\",\"webhook_method\":\"GET\",\"webhook_url\":\"$(api_url)/health/live\"}|" >overload.jsonl
expect "the number of created jobs" \
  "$(api /jobs/batch --header 'Content-Type: application/x-ndjson' --data-binary @overload.jsonl | json 'it["created"]')" 2000
started=$(date +%s)
await 300 "the autoscaler to add a node" prints 4 replicas
result "under overload, a node was added after $(($(date +%s) - started)) s, at $(utilization)% of the request"
expect "the status of a write under overload" \
  "$(status_of /jobs --header 'Content-Type: application/json' --data '{"delay":"1h"}')" 201
await_members 4
result "the new node was ready $(($(date +%s) - started)) s after the overload began"
