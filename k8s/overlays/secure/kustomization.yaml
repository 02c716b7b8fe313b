# Production with API keys, the network policy, backups and a limit of two CPUs. Install it with
# `scripts/deploy apply secure` or `make k8s-deploy OVERLAY=secure`, which generate its Secrets.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../production
images:
  - name: scheduled-db
    newTag: 1.5.0
# The components add resources, which need the namespace, labels and prefix that production's resources already have.
namespace: default
labels:
  - pairs:
      environment: production
    includeSelectors: true
  - pairs:
      app.kubernetes.io/instance: prod
    fields:
      - {group: apps, path: spec/template/metadata/labels, create: true}
patches:
  - target: {name: scheduled-db-backup}
    patch: |-
      - {op: replace, path: /metadata/name, value: prod-scheduled-db-backup}
  - target: {name: scheduled-db-alertmanager}
    patch: |-
      - {op: replace, path: /metadata/name, value: prod-scheduled-db-alertmanager}
  - target: {kind: StatefulSet, labelSelector: app=scheduled-db}
    patch: |-
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: any
        annotations:
          scheduled-db/generate-secrets: "true"
transformers:
  - |-
    apiVersion: builtin
    kind: PrefixTransformer
    metadata:
      name: added-resources
    prefix: prod-
    fieldSpecs:
      - {kind: Ingress, path: metadata/name}
      - {kind: HTTPRoute, path: metadata/name}
      - {kind: NetworkPolicy, path: metadata/name}
# Keep this list at the end of the file, so that appended lines extend it.
components:
  - ../../components/two-cpus
  - ../../components/backups
  - ../../components/backups-archive
  - ../../components/api-keys
  - ../../components/files
  - ../../components/network-policy
