# The same Grafana setup, as resources for the Grafana operator (v5). See ../../../../components/operators.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources:
  - grafana.yaml

labels:
  - pairs:
      app: grafana-operated

configurations:
  - name-references.yaml
