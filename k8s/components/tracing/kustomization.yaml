# Sends traces to the collector in base/monitoring.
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
      spec:
        template:
          spec:
            containers:
              - name: scheduled-db
                env:
                  - name: OTLP_COLLECTOR
                    value: otel-collector
                  - name: OTEL_EXPORTER_OTLP_ENDPOINT
                    value: http://$(OTLP_COLLECTOR):4318
