apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources:
  - otel-collector.yaml

labels:
  - pairs:
      app: otel-collector
  - pairs:
      app.kubernetes.io/name: otel-collector
      app.kubernetes.io/component: monitoring
      app.kubernetes.io/part-of: scheduled-db
    includeTemplates: true

configMapGenerator:
  - name: otel-collector-config
    files:
      - config.yaml=collector-config.yaml
