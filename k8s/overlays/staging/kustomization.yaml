# Staging: two nodes, scaling up to four under load.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../base/app
  - ../../base/monitoring
namespace: default
namePrefix: staging-
# Also added to selectors, so that environments can share a namespace.
labels:
  - pairs:
      environment: staging
    includeSelectors: true
  - pairs:
      app.kubernetes.io/instance: staging
    fields:
      - {group: apps, path: spec/template/metadata/labels, create: true}
replicas:
  - name: scheduled-db
    count: 2
images:
  - name: scheduled-db
    newTag: staging-latest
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
        BOOTSTRAP_EXPECT: "2"
        LOG_LEVEL: info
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
                    cpu: 100m
                    memory: 128Mi
                  limits:
                    cpu: 500m
                    memory: 512Mi
  # Components apply before these patches, so this restores the limit of components/two-cpus if it is listed below.
  - target: {kind: StatefulSet, annotationSelector: scheduled-db/cpu-limit=2}
    patch: |-
      - {op: replace, path: /spec/template/spec/containers/0/resources/limits/cpu, value: 2000m}
  - patch: |-
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: scheduled-db-hpa
      spec:
        minReplicas: 2
        maxReplicas: 4
# Keep this list at the end of the file, so that appended lines extend it.
components:
  - ../../components/tracing
