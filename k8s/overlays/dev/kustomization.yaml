# Development: a single small node.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../base/app
  - ../../base/monitoring
namespace: default
namePrefix: dev-
# Also added to selectors, so that environments can share a namespace.
labels:
  - pairs:
      environment: dev
    includeSelectors: true
  - pairs:
      app.kubernetes.io/instance: dev
    fields:
      - {group: apps, path: spec/template/metadata/labels, create: true}
replicas:
  - name: scheduled-db
    count: 1
images:
  - name: scheduled-db
    newTag: dev-latest
# Limits Prometheus to the nodes of this environment.
replacements:
  - source: {kind: StatefulSet, fieldPath: metadata.labels.environment}
    targets:
      - select: {kind: ConfigMap, name: prometheus-config}
        fieldPaths: ["data.[prometheus.yml]"]
        options: {delimiter: '"', index: 1}
patches:
  - patch: |-
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: scheduled-db-config
      data:
        BOOTSTRAP_EXPECT: "1"
        LOG_LEVEL: debug
        # The memory limit has no room for the node and several commands from `kubectl exec`.
        SERIAL_COMMANDS: "true"
  - patch: |-
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: scheduled-db
      spec:
        template:
          spec:
            containers:
              - name: scheduled-db
                resources:
                  requests:
                    cpu: 50m
                    memory: 64Mi
                  limits:
                    cpu: 200m
                    memory: 256Mi
  # Components apply before these patches, so this restores the limit of components/two-cpus if it is listed below.
  - target: {kind: StatefulSet, annotationSelector: scheduled-db/cpu-limit=2}
    patch: |-
      - {op: replace, path: /spec/template/spec/containers/0/resources/limits/cpu, value: 2000m}
  - patch: |-
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: scheduled-db-hpa
      $patch: delete
# Keep this list at the end of the file, so that appended lines extend it.
components:
