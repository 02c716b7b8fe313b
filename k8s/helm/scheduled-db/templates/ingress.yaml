{{- if .Values.ingress.host }}
{{- $annotations := dict "nginx.ingress.kubernetes.io/proxy-body-size" "32m" }}
{{- if .Values.certificatesSecretName }}
{{- $_ := set $annotations "nginx.ingress.kubernetes.io/backend-protocol" "HTTPS" }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: Ingress
{{ include "scheduled-db.metadata" (list . "") }}
  annotations:
    {{- include "scheduled-db.annotations" (list $annotations .Values.ingress.annotations) | nindent 4 }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts: [{{ quote .Values.ingress.host }}]
      secretName: {{ quote .Values.ingress.secretName }}
  rules:
    - host: {{ quote .Values.ingress.host }}
      http:
        paths:
          {{- range $path, $type := .Files.Get "ingress-paths.yaml" | fromYaml }}
          - path: {{ $path }}
            pathType: {{ $type }}
            backend:
              service:
                name: {{ include "scheduled-db.name" $ }}-api
                port:
                  name: http
          {{- end }}
{{- end }}
