{{- $route := .Values.httpRoute | default dict }}
{{- if $route.parentRefs }}
{{- $paths := .Files.Get "ingress-paths.yaml" | fromYaml }}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
{{ include "scheduled-db.metadata" (list . "") }}
  {{- with $route.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  parentRefs: {{ toJson $route.parentRefs }}
  {{- with $route.hostnames }}
  hostnames: {{ toJson . }}
  {{- end }}
  rules:
    - backendRefs:
        - {name: {{ include "scheduled-db.name" . }}-api, port: 8080}
      timeouts:
        request: 60s
      matches:
        {{- range $path, $type := $paths }}
        - path: {type: {{ ternary "PathPrefix" "Exact" (eq $type "Prefix") }}, value: {{ $path }}}
        {{- end }}
{{- else if $route.hostnames }}
{{- fail "httpRoute.hostnames is set, so httpRoute.parentRefs must name a Gateway" }}
{{- end }}
