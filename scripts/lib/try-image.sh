# Runs inside a container of the image: starts a node, and has it complete a job that calls the node itself.
# shellcheck shell=sh
scheduled-db &
node=$!
await() {
  for _ in $(seq 60); do
    if wget -qO- "http://127.0.0.1:${HTTP_PORT:-8080}$1" | grep -q "$2"; then return; fi
    sleep 1
  done
  echo "$1 doesn't respond with $2" >&2
  exit 1
}
await /health/ready .
scheduled-db jobs create trial --in 1s --method GET --url "http://127.0.0.1:${HTTP_PORT:-8080}/health"
await /jobs/trial '"status":"completed"'
kill $node
wait $node
