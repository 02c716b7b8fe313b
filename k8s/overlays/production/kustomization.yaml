# Production: three nodes, scaling up to seven under load.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../base/app
  - ../../base/monitoring
namespace: default
namePrefix: prod-
# Also added to selectors, so that environments can share a namespace.
labels:
  - pairs:
      environment: production
    includeSelectors: true
  - pairs:
      app.kubernetes.io/instance: prod
    fields:
      - {group: apps, path: spec/template/metadata/labels, create: true}
replicas:
  - name: scheduled-db
    count: 3
images:
  - name: scheduled-db
    newTag: 1.5.0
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
        BOOTSTRAP_EXPECT: "3"
        LOG_LEVEL: warn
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
                env:
                  # Sample 10% of the traces that start here, and follow the client's decision for the others.
                  - name: OTEL_TRACES_SAMPLER
                    value: parentbased_traceidratio
                  - name: OTEL_TRACES_SAMPLER_ARG
                    value: "0.1"
                resources:
                  requests:
                    cpu: 200m
                    memory: 256Mi
                  limits:
                    cpu: 1000m
                    memory: 1Gi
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
        minReplicas: 3
        maxReplicas: 7
# Keep this list at the end of the file, so that appended lines extend it.
components:
  - ../../components/tracing
