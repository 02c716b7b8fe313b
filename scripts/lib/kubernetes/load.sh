# Sourced by run-scenario: runs the testkit's clients, which write and read ten jobs per second through the Service,
# receive the calls, and check the guarantees.
# shellcheck shell=sh

# $1 is the longest wait that the clients accept, such as PT2S. The default is their request timeout.
# $2 is how long they retry a refused connection. By default, a refused connection uses up an attempt.
start_load() {
  await_service
  rm -f load.stop
  echo "$(field "service/$SET-api" .spec.clusterIP) $SET-api.$NAMESPACE.svc" >load.hosts
  jobs_before=$(job_count)
  (cd "$ROOT" && exec "$JAVA_HOME/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
    -Djdk.net.hosts.file="$SCRATCH/load.hosts" ${TRUST_STORE:+"-Djavax.net.ssl.trustStore=$TRUST_STORE"} \
    -p "$(simulation_path)" -m io.scheduleddb.testkit/io.scheduleddb.testkit.trial.ServiceTrial \
    "$(api_url)" "$NODE_ADDRESS" "$SCRATCH/load.stop" "${1:-PT15S}" "${2:-PT0S}") >load.log 2>&1 &
  load=$!
  echo $load >>"$SCRATCH/pids"
  await 120 "the clients' first 50 jobs" has_jobs $((jobs_before + 50))
}

job_count() {
  api /debug/cluster | json 'it["job_count"]'
}

has_jobs() {
  [ "$(job_count)" -ge "$1" ]
}

check_load() {
  touch load.stop
  outcome=0
  wait "$load" || outcome=$?
  sed -i "/^$load\$/d" "$SCRATCH/pids"
  sed '1,2s/^/result: /' load.log
  [ $outcome -eq 0 ] || fail "a guarantee was violated, or a request failed or waited too long"
}
