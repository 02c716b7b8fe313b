{{- if (.Values.alertmanager).secretName }}
{{- $own := dict "app" "alertmanager" "app.kubernetes.io/name" "alertmanager" }}
{{- $metadata := include "scheduled-db.monitoringMetadata" (list . "-alertmanager" $own) }}
{{- $script := .Files.Get "alertmanager/alerts.sh" }}
apiVersion: v1
kind: ConfigMap
{{ $metadata }}
data:
  alerts.sh: |
    {{- $script | trim | nindent 4 }}
---
apiVersion: v1
kind: Service
{{ $metadata }}
spec:
  selector:
    app: alertmanager
    {{- include "scheduled-db.environment" . | nindent 4 }}
  ports:
    - {name: http, port: 9093, targetPort: http}
---
apiVersion: apps/v1
kind: Deployment
{{ $metadata }}
spec:
  replicas: 1
  # Two pods would each send every notification.
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: alertmanager
      {{- include "scheduled-db.environment" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "scheduled-db.podLabels" (list . (fromYaml $metadata).metadata.labels) | nindent 8 }}
      annotations:
        scheduled-db/settings-hash: {{ sha256sum $script | quote }}
    spec:
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets: {{ toJson . }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{ toJson . }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{ toJson . }}
      {{- end }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {{ include "scheduled-db.podSecurityContext" . }}
      containers:
        - name: alertmanager
          image: {{ include "scheduled-db.withRegistry" (list . (.Values.alertmanager.image | default "prom/alertmanager:v0.35.1")) | quote }}
          command: [sh, /scripts/alerts.sh, run]
          ports:
            - {name: http, containerPort: 9093}
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {cpu: 500m, memory: 256Mi}
          readinessProbe:
            httpGet: {path: /-/ready, port: http}
            periodSeconds: 5
          livenessProbe:
            httpGet: {path: /-/healthy, port: http}
            timeoutSeconds: 5
            failureThreshold: 6
          securityContext: {{ include "scheduled-db.securityContext" . }}
          volumeMounts:
            - {name: scripts, mountPath: /scripts, readOnly: true}
            - {name: receivers, mountPath: /receivers, readOnly: true}
            - {name: work, mountPath: /alertmanager}
      volumes:
        - name: scripts
          configMap:
            name: {{ include "scheduled-db.name" . }}-alertmanager
        - name: receivers
          secret:
            secretName: {{ quote .Values.alertmanager.secretName }}
        # A new pod has no silences, and repeats the notifications of firing alerts.
        - {name: work, emptyDir: {}}
{{- end }}
