# The commands of the manual that no other scenario runs work as they are written.
# shellcheck shell=sh
documented README.md 'OVERLAY=dev'
documented README.md 'kubectl apply -k k8s/overlays/production'
start_load
documented README.md 'kind create cluster'
documented README.md 'minikube start'
documented operating.md 'helm install prometheus-adapter'
documented operating.md 'kubectl port-forward'

# The right column of the table of replacements.
# shellcheck disable=SC2016 # the backticks are Markdown
as_user "$(sed -n '/^| Instead of/,/^$/{s/^|[^|]*| `\([^`]*\)`.*/\1/;T;s/\\|/|/g;p;}' k8s/commands.md)"
scripts/deploy restore "$SET" "$NAMESPACE" backup.db --check
check_load
expect_no_restarts

claims=$(kubectl get pvc --output name)
make delete
expect "the list of volume claims" "$(kubectl get pvc --output name)" "$claims"
expect "the number of volume claims" "$(kubectl get pvc "data-$SET-0" "data-$SET-1" "data-$SET-2" --output name | wc -l)" 3
