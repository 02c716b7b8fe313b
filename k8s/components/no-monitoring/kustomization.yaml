# Removes Prometheus, Grafana and the trace collector, for clusters that have their own monitoring. The pods keep their
# prometheus.io annotations.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      labelSelector: app in (prometheus, grafana, otel-collector)
    patch: |-
      apiVersion: v1
      kind: Any
      metadata:
        name: any
      $patch: delete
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
                  - {name: OTLP_COLLECTOR, $patch: delete}
                  - {name: OTEL_EXPORTER_OTLP_ENDPOINT, $patch: delete}
                  - {name: OTEL_TRACES_SAMPLER, $patch: delete}
                  - {name: OTEL_TRACES_SAMPLER_ARG, $patch: delete}
