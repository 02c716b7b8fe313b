# Raises the nodes' CPU limit to two, which enables the JVM's optimizing compiler. The requests stay.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: StatefulSet
      labelSelector: app=scheduled-db
    patch: |-
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: any
        annotations:
          # Selects a patch in dev, staging and production.
          scheduled-db/cpu-limit: "2"
      spec:
        template:
          spec:
            containers:
              - name: scheduled-db
                resources:
                  limits:
                    cpu: 2000m
  - target:
      kind: HorizontalPodAutoscaler
      labelSelector: app=scheduled-db
    patch: |-
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: any
        annotations:
          # Selects the target of ../autoscaling.
          scheduled-db/cpu-limit: "2"
      spec:
        metrics:
          # Half of the limit, whatever the overlay requests. The optimizing compiler has one thread, so its work after
          # a rollout can't reach this target by itself.
          - type: Resource
            resource:
              name: cpu
              target:
                type: AverageValue
                averageValue: 1000m
