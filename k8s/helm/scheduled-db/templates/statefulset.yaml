{{- $name := include "scheduled-db.name" . }}
{{- $tls := .Values.certificatesSecretName }}
{{- $account := include "scheduled-db.nodeAccount" . | fromJson }}
{{- $files := include "scheduled-db.files" . | fromJson }}
{{- include "scheduled-db.checkAliases" . }}
{{- include "scheduled-db.checkName" . }}
{{- include "scheduled-db.checkProtections" . }}
{{- include "scheduled-db.checkOrphans" . }}
{{- include "scheduled-db.checkUpgrade" . }}
apiVersion: apps/v1
kind: StatefulSet
{{ include "scheduled-db.metadata" (list . "") }}
  annotations:
    scheduled-db/autoscaled: {{ quote .Values.autoscaling.enabled }}
    {{- with and (include "scheduled-db.hasClusterAccess" .) (include "scheduled-db.subchart" .) }}
    scheduled-db/subchart: {{ quote . }}
    {{- end }}
spec:
  serviceName: {{ $name }}
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicas }}
  {{- end }}
  podManagementPolicy: Parallel
  persistentVolumeClaimRetentionPolicy:
    whenScaled: Retain
    whenDeleted: Retain
  selector:
    matchLabels:
      {{- include "scheduled-db.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "scheduled-db.podLabels" (list . (include "scheduled-db.labels" . | fromYaml)) | nindent 8 }}
      annotations:
        {{- $annotations := dict "prometheus.io/scrape" "true" "prometheus.io/port" "8080" "prometheus.io/path" "/metrics" }}
        {{- if $tls }}{{ $_ := set $annotations "prometheus.io/scheme" "https" }}{{ end }}
        {{- /* Not a hash of the ConfigMap, whose BOOTSTRAP_EXPECT follows replicas but matters only to empty nodes. */}}
        {{- $_ := set $annotations "scheduled-db/settings-hash" (print (toJson .Values.settings) (include "scheduled-db.backupMaxAge" .) | sha256sum) }}
        {{- include "scheduled-db.annotations" (list $annotations .Values.podAnnotations) | nindent 8 }}
    spec:
      serviceAccountName: {{ $account.name | quote }}
      {{- if not $account.create }}
      # Discovery needs the token, even if the account withholds it by default.
      automountServiceAccountToken: true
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
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ toJson . }}
      {{- end }}
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ include "scheduled-db.gracePeriod" . }}
      securityContext: {{ include "scheduled-db.podSecurityContext" . }}
      topologySpreadConstraints:
        {{- with .Values.topologySpreadConstraints }}
        {{- toYaml . | nindent 8 }}
        {{- else }}
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "scheduled-db.selector" . | nindent 14 }}
        {{- end }}
      affinity: {{ include "scheduled-db.override" (list (include "scheduled-db.defaultAffinity" . | fromYaml) .Values.affinity) }}
      containers:
        - name: scheduled-db
          image: {{ include "scheduled-db.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - name: http
              containerPort: 8080
            - name: raft
              containerPort: 7000
          envFrom:
            - configMapRef:
                name: {{ $name }}-config
          env:
            {{- include "scheduled-db.nodeVariables" . | nindent 12 }}
            {{- with .Values.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          {{- if .Values.maintenance }}
          command: [sh, -c, "trap exit TERM; sleep infinity & wait"]
          {{- else }}
          startupProbe:
            {{- include "scheduled-db.probe" (list . "/health/started") | nindent 12 }}
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 900
          livenessProbe:
            {{- include "scheduled-db.probe" (list . "/health/live") | nindent 12 }}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            {{- include "scheduled-db.probe" (list . "/health/ready") | nindent 12 }}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          lifecycle:
            preStop:
              exec:
                command: [sleep, "5"]
          {{- end }}
          securityContext: {{ include "scheduled-db.securityContext" . }}
          volumeMounts:
            - name: data
              mountPath: /data
            {{- if .Values.apiKeys }}
            - {name: admin-key, mountPath: /etc/scheduled-db/keys, readOnly: true}
            {{- end }}
            {{- if $tls }}
            - {name: certificates, mountPath: /etc/scheduled-db/certificates, readOnly: true}
            {{- end }}
            {{- if $files }}
            - {name: setting-files, mountPath: /etc/scheduled-db/files, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      {{- if or .Values.apiKeys $tls $files .Values.extraVolumes }}
      volumes:
        {{- if .Values.apiKeys }}
        - name: admin-key
          secret:
            secretName: {{ include "scheduled-db.secretName" . | quote }}
            items: [{key: ADMIN_KEY, path: admin.key}]
        {{- end }}
        {{- if $tls }}
        - name: certificates
          secret:
            secretName: {{ quote $tls }}
        {{- end }}
        {{- if $files }}
        - name: setting-files
          projected:
            sources:
              {{- range $setting, $file := $files }}
              - {{ if $file.secretName }}secret{{ else }}configMap{{ end }}:
                  name: {{ $file.secretName | default $file.configMapName | quote }}
                  items: [{key: {{ quote $file.key }}, path: {{ $setting }}/{{ $file.key }}}]
              {{- end }}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          {{- include "scheduled-db.environment" . | nindent 10 }}
      spec:
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: {{ quote .Values.storage.size }}
