# Sourced by scripts/deploy: checks whether other pods can reach the Raft port. Without node TLS, only the network policy
# keeps them from bypassing the API keys, and Kubernetes accepts a policy even if no network plugin enforces it.
# shellcheck shell=sh disable=SC2154,SC2016 # scripts/deploy sets the variables, and the pod expands the quoted ones

# Takes an address and its two ports, and sends no data. The policy admits this pod as a client, so reaching the API
# proves that a closed Raft port isn't just a broken network. A plugin can take a moment to admit a new pod.
PORT_CHECK='connects() { timeout 3 bash -c ": </dev/tcp/$1/$2" 2>/dev/null; }; for _ in 1 2 3 4 5; do
  if connects $1 $2; then if connects $1 $3; then echo open; else echo closed; fi; exit; fi; sleep 1; done;
  echo "its pod could not reach the API either"'

# Applies only to an installation with API keys, because without them, the API is just as open.
report_raft_port() {
  case " $(installed_protections) " in
    *' TLS_CA_FILE '*) echo "Raft port: protected by node TLS." && return ;;
    *' ADMIN_KEY_FILE '*) ;;
    *) return ;;
  esac
  verdict=$(check_raft_port 2>&1 | tail -n 1)
  case $verdict in
    closed) echo "Raft port: closed to other pods." && return ;;
    open) echo "WARNING: the Raft port is OPEN to other pods, which can read and change all jobs without an API key." ;;
    *) echo "WARNING: couldn't check whether the Raft port is closed to other pods: $verdict" ;;
  esac
  echo '  Your cluster must enforce the network policy. Or add node TLS; see "Protecting the Raft port" in k8s/production.md.'
}

# Prints "open", "closed" or the reason why that is unknown. Runs in a subshell, which has its own traps.
check_raft_port() (
  target=$(kube get pod "$set-0" --output \
    'jsonpath="{.status.podIP}", "{..ports[?(@.name=="http")].containerPort}", "{..ports[?(@.name=="raft")].containerPort}"') || exit
  pod=$(print_check_pod "$target" | kube create --filename - --output name) || exit
  trap 'kube delete "$pod" --wait=false >/dev/null 2>&1' EXIT
  trap 'exit 130' HUP INT TERM
  for _ in $(seq 60); do
    kube logs "$pod" --container check 2>/dev/null | grep . && exit
    sleep 1
  done
  echo "its pod didn't finish within a minute"
)

# $1 lists the arguments of PORT_CHECK. The pod runs wherever the nodes can, but has none of their labels, settings or
# credentials. It opts out of service meshes, whose proxy would accept any connection.
print_check_pod() {
  spec=.spec.template.spec node='.spec.template.spec.containers[?(@.name=="scheduled-db")]'
  cat <<END
apiVersion: v1
kind: Pod
metadata:
  generateName: $set-port-check-
  labels: {app: scheduled-db-port-check, scheduled-db-client: port-check, sidecar.istio.io/inject: "false"}
  annotations: {linkerd.io/inject: disabled}
spec:
  restartPolicy: Never
  activeDeadlineSeconds: 90
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
$(for name in serviceAccountName imagePullSecrets securityContext nodeSelector tolerations; do
    echo "  $name: $(installed "$spec.$name")"
  done)
  containers:
    - name: check
      image: "$(installed "$node.image")"
      imagePullPolicy: IfNotPresent
      command: [sh, -c, '$(echo "$PORT_CHECK" | tr -d '\n')', check, $1]
      resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {cpu: 100m, memory: 64Mi}}
      securityContext: $(installed "$node.securityContext")
END
}
