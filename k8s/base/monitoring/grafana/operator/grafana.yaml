# The operator generates the `admin` password and stores it in the Secret <name of this Grafana>-admin-credentials.
apiVersion: grafana.integreatly.org/v1beta1
kind: Grafana
metadata:
  name: grafana
  labels:
    dashboards: scheduled-db
spec:
  config:
    log:
      mode: console
    analytics:
      reporting_enabled: "false"
      check_for_updates: "false"
---
apiVersion: grafana.integreatly.org/v1beta1
kind: GrafanaDatasource
metadata:
  name: prometheus
spec:
  instanceSelector:
    matchLabels:
      dashboards: scheduled-db
  datasource:
    name: Prometheus
    type: prometheus
    access: proxy
    # The operator's Service for a Prometheus in the same namespace. Patch this URL for another namespace.
    url: http://prometheus-operated:9090
    isDefault: true
    jsonData:
      timeInterval: 15s
---
apiVersion: grafana.integreatly.org/v1beta1
kind: GrafanaDashboard
metadata:
  name: scheduled-db
spec:
  instanceSelector:
    matchLabels:
      dashboards: scheduled-db
  configMapRef:
    name: grafana-dashboards
    key: scheduled-db.json
