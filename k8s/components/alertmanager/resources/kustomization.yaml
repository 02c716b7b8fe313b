# Separate from the component, whose labels would apply to the whole overlay.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - alertmanager.yaml
  # The ConfigMap with the script, which the chart shares.
  - ../../../helm/scheduled-db/alertmanager
labels:
  # Prometheus discovers the pod by this label.
  - pairs:
      app: alertmanager
    includeSelectors: true
  - pairs:
      app.kubernetes.io/name: alertmanager
      app.kubernetes.io/component: monitoring
      app.kubernetes.io/part-of: scheduled-db
    includeTemplates: true
