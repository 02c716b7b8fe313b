# Sourced before a block of the manual. Acts as the user of the interactive commands, and skips the commands that need
# a registry or another kind of cluster.
# shellcheck shell=bash

export KUBE_EDITOR=true IMAGE=$DEPLOYED_IMAGE
forwards=()
trap 'if [ ${#forwards[@]} -gt 0 ]; then kill "${forwards[@]}"; fi' EXIT

skip() {
  echo "Skipped: $*" >&2
}

kubectl() {
  case " $* " in
    ' logs '*' -f '* | ' logs -f '*) timeout 5 kubectl "$@" || [ $? -eq 124 ] ;;
    ' port-forward '*)
      "$(type -P kubectl)" "$@" &
      forwards+=($!)
      curl --silent --fail --retry 30 --retry-delay 1 --retry-connrefused http://localhost:8080/health/live
      ;;
    ' auth can-i get secrets '*) [ "$(command kubectl "$@")" = no ] ;;
    # The exit code 1 means that there are differences.
    ' diff '*) command kubectl "$@" || [ $? -eq 1 ] ;;
    *) command kubectl "$@" ;;
  esac
}

make() {
  local arguments=()
  for argument; do
    case $argument in docker-*) skip make "$argument" ;; *) arguments+=("$argument") ;; esac
  done
  command make "${arguments[@]}"
}

helm() {
  case $* in *prometheus-community*) skip helm "$@" ;; *) command helm "$@" ;; esac
}

docker() { skip docker "$@"; }
kind() { skip kind "$@"; }
minikube() { skip minikube "$@"; }
kubesec() { skip kubesec "$@" && cat >/dev/null; }
