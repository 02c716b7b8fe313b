{{- if .Values.backups.enabled }}
{{- $name := include "scheduled-db.name" . }}
{{- $backups := .Values.backups }}
{{- $tls := .Values.certificatesSecretName }}
{{- $needsCertificate := include "scheduled-db.requiresClientCertificates" . }}
{{- $labels := include "scheduled-db.backupLabels" (list . "backup") }}
{{- $defaults := dict "create" false "name" (printf "%s-backup" $name) }}
{{- $account := include "scheduled-db.account" (list "backups.serviceAccount" $backups.serviceAccount $defaults) | fromJson }}
{{ include "scheduled-db.serviceAccount" (list . $account $labels) }}
apiVersion: v1
kind: ConfigMap
{{ include "scheduled-db.backupMetadata" (list . "backup") }}
data:
  archive.sh: |
    {{- .Files.Get "backups/archive.sh" | trim | nindent 4 }}
  backups.sh: |
    {{- .Files.Get "backups/backups.sh" | trim | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
{{ include "scheduled-db.backupMetadata" (list . "backup") }}
spec:
  replicas: 1
  # Two pods must never write to the destination at once.
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: scheduled-db-backup
      {{- include "scheduled-db.environment" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "scheduled-db.podLabels" (list . (set (fromYaml $labels) "scheduled-db-client" "backup")) | nindent 8 }}
      annotations:
        {{- $annotations := dict "prometheus.io/scrape" "true" "prometheus.io/port" "9102" "prometheus.io/path" "/metrics.txt" }}
        {{- $_ := set $annotations "scheduled-db/settings-hash" ((.Files.Glob "backups/*.sh").AsConfig | sha256sum) }}
        {{- include "scheduled-db.annotations" (list $annotations $backups.podAnnotations) | nindent 8 }}
    spec:
      {{- with $account.name }}
      serviceAccountName: {{ quote . }}
      {{- end }}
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
      initContainers:
        - name: rclone
          image: {{ include "scheduled-db.withRegistry" (list . $backups.rcloneImage) | quote }}
          command: [cp, /usr/local/bin/rclone, /tools/]
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {cpu: 500m, memory: 256Mi}
          securityContext: {{ include "scheduled-db.securityContext" . }}
          volumeMounts:
            - {name: tools, mountPath: /tools}
      containers:
        - name: backup
          image: {{ include "scheduled-db.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [sh, /scripts/backups.sh, run]
          ports:
            - {name: metrics, containerPort: 9102}
          {{- with $backups.secretName }}
          envFrom:
            - secretRef:
                name: {{ quote . }}
          {{- end }}
          env:
            - {name: BACKUP_INTERVAL_HOURS, value: {{ quote $backups.intervalHours }}}
            - {name: BACKUP_HOUR, value: {{ quote $backups.hour }}}
            - {name: BACKUP_KEEP, value: {{ quote $backups.keep }}}
            {{- with $backups.archiveDays }}
            - {name: BACKUP_ARCHIVE_DAYS, value: {{ quote . }}}
            {{- end }}
            {{- if not $backups.secretName }}
            - {name: BACKUP_DESTINATION, value: /backups}
            {{- end }}
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - {name: STATEFULSET, value: {{ $name }}}
            - {name: API_SCHEME, value: {{ if $tls }}https{{ else }}http{{ end }}}
            - {name: SCHEDULED_DB_URL, value: "$(API_SCHEME)://$(STATEFULSET)-api.$(POD_NAMESPACE).svc:8080"}
            {{- with include "scheduled-db.secretName" . }}
            - name: CLUSTER_TOKEN
              valueFrom:
                secretKeyRef: {name: {{ quote . }}, key: CLUSTER_TOKEN}
            {{- end }}
            {{- if $tls }}
            - {name: SCHEDULED_DB_CA_FILE, value: /etc/scheduled-db/certificates/ca.crt}
            {{- end }}
            {{- if $needsCertificate }}
            - {name: TLS_CERT_FILE, value: /etc/scheduled-db/certificates/tls.crt}
            - {name: TLS_KEY_FILE, value: /etc/scheduled-db/certificates/tls.key}
            - {name: TLS_CA_FILE, value: /etc/scheduled-db/certificates/ca.crt}
            {{- end }}
          resources: {{ mergeOverwrite (include "scheduled-db.backupResources" . | fromYaml) ($backups.resources | default dict) | toJson }}
          livenessProbe:
            httpGet: {path: /metrics.txt, port: metrics}
            periodSeconds: 30
            timeoutSeconds: 10
          securityContext: {{ include "scheduled-db.securityContext" . }}
          volumeMounts:
            - {name: scripts, mountPath: /scripts, readOnly: true}
            - {name: tools, mountPath: /tools, readOnly: true}
            - {name: work, mountPath: /work}
            {{- if not $backups.secretName }}
            - {name: backups, mountPath: /backups}
            {{- end }}
            {{- if $tls }}
            - {name: node-ca, mountPath: /etc/scheduled-db/certificates, readOnly: true}
            {{- end }}
            {{- with $backups.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: scripts
          configMap:
            name: {{ $name }}-backup
        - {name: tools, emptyDir: {}}
        - {name: work, emptyDir: {}}
        {{- if not $backups.secretName }}
        - name: backups
          persistentVolumeClaim:
            claimName: {{ $name }}-backup
        {{- end }}
        {{- if $tls }}
        - name: node-ca
          secret:
            secretName: {{ quote $tls }}
            {{- if not $needsCertificate }}
            items: [{key: ca.crt, path: ca.crt}]
            {{- end }}
        {{- end }}
        {{- with $backups.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- end }}
