apiVersion: v1
kind: Service
{{ include "scheduled-db.metadata" (list . "") }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "scheduled-db.selector" . | nindent 4 }}
  ports:
    - name: raft
      port: 7000
      targetPort: raft
    - name: http
      port: 8080
      targetPort: http
      {{- if .Values.certificatesSecretName }}
      appProtocol: https
      {{- end }}
---
apiVersion: v1
kind: Service
{{ include "scheduled-db.metadata" (list . "-api") }}
  {{- $service := .Values.service | default dict }}
  {{- with $service.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  type: {{ $service.type | default "ClusterIP" }}
  {{- with $service.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector:
    {{- include "scheduled-db.selector" . | nindent 4 }}
  ports:
    - name: http
      port: 8080
      targetPort: http
      {{- if .Values.certificatesSecretName }}
      appProtocol: https
      {{- end }}
