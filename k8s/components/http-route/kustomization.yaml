# Attaches scheduled-db-api to a Gateway. Set the Gateway and the host; see ../../security.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - http-route.yaml
configurations:
  - names.yaml
