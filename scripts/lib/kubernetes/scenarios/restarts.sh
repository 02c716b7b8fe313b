# Ten rolling restarts lose no call, fail no request, and make no client wait for more than two seconds.
# shellcheck shell=sh
deploy minimal
start_load PT2S
for _ in $(seq 10); do
  kubectl rollout restart "statefulset/$SET"
  await_rollout
done
check_load
expect_no_restarts
