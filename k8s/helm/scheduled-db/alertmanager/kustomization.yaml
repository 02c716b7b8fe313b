# Provides the script to components/alertmanager. It is here because a chart can read only its own files.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
configMapGenerator:
  - name: scheduled-db-alertmanager
    files: [alerts.sh]
