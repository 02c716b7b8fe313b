# The dashboard's ConfigMap is generated for the plain Grafana, and its name gets a hash and the overlay's prefix.
nameReference:
  - kind: ConfigMap
    fieldSpecs:
      - kind: GrafanaDashboard
        path: spec/configMapRef/name
