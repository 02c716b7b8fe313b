{{/* The variables that the chart sets in a node's container. They take precedence over the ConfigMap. */}}
{{- define "scheduled-db.nodeVariables" -}}
- name: POD_NAME
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
- name: POD_NAMESPACE
  valueFrom:
    fieldRef:
      fieldPath: metadata.namespace
- name: NODE_ID
  value: $(POD_NAME)
- name: KUBERNETES_NAMESPACE
  value: $(POD_NAMESPACE)
- name: KUBERNETES_SERVICE_NAME
  value: {{ include "scheduled-db.name" . }}
- name: CLUSTER_NAME
  value: $(KUBERNETES_SERVICE_NAME)
- name: RAFT_ADVERTISE_HOST
  value: $(POD_NAME).$(KUBERNETES_SERVICE_NAME).$(POD_NAMESPACE).svc
{{- with include "scheduled-db.secretName" . }}
- name: CLUSTER_TOKEN
  valueFrom:
    secretKeyRef: {name: {{ quote . }}, key: CLUSTER_TOKEN}
{{- if not (hasKey (include "scheduled-db.effectiveSettings" $ | fromJson) "CLUSTER_TOKEN_ALSO") }}
- name: CLUSTER_TOKEN_ALSO
  valueFrom:
    secretKeyRef: {name: {{ quote . }}, key: CLUSTER_TOKEN_ALSO, optional: true}
{{- end }}
{{- end }}
{{- if .Values.apiKeys }}
- {name: ADMIN_KEY_FILE, value: /etc/scheduled-db/keys/admin.key}
- {name: SCHEDULED_DB_KEY_FILE, value: /etc/scheduled-db/keys/admin.key}
{{- end }}
{{- if .Values.certificatesSecretName }}
- {name: TLS_CERT_FILE, value: /etc/scheduled-db/certificates/tls.crt}
- {name: TLS_KEY_FILE, value: /etc/scheduled-db/certificates/tls.key}
- {name: TLS_CA_FILE, value: /etc/scheduled-db/certificates/ca.crt}
- {name: SCHEDULED_DB_URL, value: "https://$(RAFT_ADVERTISE_HOST):8080"}
- {name: SCHEDULED_DB_CA_FILE, value: /etc/scheduled-db/certificates/ca.crt}
{{- end }}
{{- if include "scheduled-db.requiresClientCertificates" . }}
- {name: SCHEDULED_DB_CLIENT_CERT, value: /etc/scheduled-db/certificates/tls.crt}
- {name: SCHEDULED_DB_CLIENT_KEY, value: /etc/scheduled-db/certificates/tls.key}
{{- end }}
{{- range $setting, $file := include "scheduled-db.files" . | fromJson }}
- {name: {{ $setting }}, value: /etc/scheduled-db/files/{{ $setting }}/{{ $file.key }}}
{{- end }}
{{- end }}

{{/*
The action of a probe. The argument is a list of the root context and the path. The kubelet can't present a client
certificate, so openssl does; -CAfile supplies the intermediates. `scheduled-db health` would start a JVM each time, and
reports only readiness.
*/}}
{{- define "scheduled-db.probe" -}}
{{- if include "scheduled-db.requiresClientCertificates" (first .) -}}
exec:
  command:
    - sh
    - -c
    - >-
      printf 'GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' "$0" |
      openssl s_client -quiet -connect 127.0.0.1:8080 -cert "$TLS_CERT_FILE" -key "$TLS_KEY_FILE"
      -CAfile "$TLS_CERT_FILE" 2>/dev/null | grep '^HTTP/1.1 200'
    - {{ last . }}
{{- else -}}
httpGet:
  path: {{ last . }}
  port: http
  {{- if (first .).Values.certificatesSecretName }}
  scheme: HTTPS
  {{- end }}
{{- end -}}
{{- end }}

{{/* SHUTDOWN_TIMEOUT plus 120 s for the rest of a shutdown. A timeout without units counts as the maximum, an hour. */}}
{{- define "scheduled-db.gracePeriod" -}}
{{- $timeout := (include "scheduled-db.effectiveSettings" . | fromJson).SHUTDOWN_TIMEOUT | default "20s" -}}
{{- $units := dict "w" 604800 "d" 86400 "h" 3600 "m" 60 "s" 1 "ms" 0.001 "milli" 0.001 -}}
{{- $parts := regexFindAll "[0-9.]+(ms|milli|[wdhms])" (nospace $timeout) -1 -}}
{{- $seconds := ternary 3600 0 (or (empty $parts) (contains ":" $timeout)) -}}
{{- range $parts -}}
{{- $seconds = addf $seconds (mulf (regexFind "[0-9.]+" .) (get $units (regexFind "[a-z]+" .))) -}}
{{- end -}}
{{- .Values.terminationGracePeriodSeconds | default (add 120 (ceil $seconds)) | int -}}
{{- end }}
