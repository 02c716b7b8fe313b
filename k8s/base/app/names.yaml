# Declares additional name references, so that kustomize applies namePrefix to them.
nameReference:
  # Environment variables whose entire value is a Service name: KUBERNETES_SERVICE_NAME, OTLP_COLLECTOR.
  - kind: Service
    fieldSpecs:
      - kind: StatefulSet
        path: spec/template/spec/containers/env/value
  # The StatefulSet's name in the Role and in the autoscaler's metrics.
  - kind: StatefulSet
    fieldSpecs:
      - kind: Role
        path: rules/resourceNames
      - kind: HorizontalPodAutoscaler
        path: spec/metrics/object/describedObject/name
