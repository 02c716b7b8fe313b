# The three overlays serve clients side by side in one namespace, and a second apply changes nothing.
# shellcheck shell=sh disable=SC2034 # SET is used by steps.sh
for overlay in dev staging production; do
  kubectl apply --kustomize "k8s/overlays/$overlay"
done
for each in dev:dev:1 staging:staging:2 production:prod:3; do
  overlay=${each%%:*} count=${each##*:} SET=$(echo "$each" | cut -d : -f 2)-scheduled-db
  result "$overlay:"
  await_members "$count"
  start_load
  # Two commands at once must fit into the memory limit.
  in_pod cluster status &
  in_pod jobs list --limit 5
  wait $!
  check_load
  await 120 "Prometheus to scrape its own $count nodes" prints "$count" prometheus 'sum(up{node!=""})'
  expect "the number of targets" "$(prometheus 'count(up{node!=""})')" "$count"
  expect_unchanged_by_apply "$overlay"
done
expect_no_restarts
