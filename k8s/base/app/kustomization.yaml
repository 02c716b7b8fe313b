apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - rbac.yaml
  - service.yaml
  - statefulset.yaml
  - pdb.yaml
  - hpa.yaml
# Only a generated ConfigMap gets a hash in its name. The patch supplies the content.
configMapGenerator:
  - name: scheduled-db-config
patches:
  - path: configmap.yaml
labels:
  - pairs:
      app: scheduled-db
  - pairs:
      app.kubernetes.io/name: scheduled-db
      app.kubernetes.io/component: server
      app.kubernetes.io/part-of: scheduled-db
    # includeTemplates would also label volumeClaimTemplates, which is immutable.
    fields:
      - {kind: StatefulSet, path: spec/template/metadata/labels, create: true}
configurations:
  - names.yaml
