# Production without Prometheus, Grafana and the trace collector.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../production
# Keep this list at the end of the file, so that appended lines extend it.
components:
  - ../../components/no-monitoring
