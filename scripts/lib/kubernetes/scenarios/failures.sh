# The cluster survives a killed leader and a lost volume under load.
# shellcheck shell=sh
deploy minimal
# The Service routes to a killed container until the kubelet reports it, so a retry can be refused too.
start_load PT15S PT5S
leader=$(api /debug/cluster | json 'it["leader"]')
container=$(field "pod/$leader" '.status.containerStatuses[0].containerID')
ctr --namespace k8s.io tasks kill --signal KILL "${container#*//}"
kubectl wait "pod/$leader" --for 'jsonpath={.status.containerStatuses[0].restartCount}=1' --timeout 5m
await_members 3
check_load

# The node with the new volume then becomes the leader, so that the others must reach it at its new address.
start_load
members=$(peer_ids)
kubectl delete pvc "data-$SET-0" --wait=false
kubectl delete pod "$SET-0"
started=$(date +%s)
await 300 "the new pod" prints True field "pod/$SET-0" '.status.conditions[?(@.type=="Ready")].status'
await_members 3
result "the node with the lost volume was ready after $(($(date +%s) - started)) s"
[ "$(peer_ids)" != "$members" ] || fail "the node didn't lose its volume"
await 60 "the leadership transfer" api /cluster/leader --fail --json "{\"node_id\":\"$SET-0\"}"
await 60 "100 more jobs" has_jobs $(($(job_count) + 100))
check_load
