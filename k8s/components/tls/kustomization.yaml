# HTTPS for clients: an Ingress that terminates TLS in front of scheduled-db-api. Set the host in a patch; see
# ../../security.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - ingress.yaml
