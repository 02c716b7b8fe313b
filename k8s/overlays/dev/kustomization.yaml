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
replicas:
  - name: scheduled-db
    count: 1
images:
  - name: scheduled-db
    newTag: dev-latest
patches:
  - patch: |-
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: scheduled-db-config
      data:
        BOOTSTRAP_EXPECT: "1"
        LOG_LEVEL: debug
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
  - patch: |-
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: scheduled-db-hpa
      $patch: delete
