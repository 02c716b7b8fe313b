{{- $name := include "scheduled-db.name" . }}
{{- $tls := .Values.certificatesSecretName }}
{{- $account := include "scheduled-db.nodeAccount" . | fromJson }}
{{- $files := include "scheduled-db.files" . | fromJson }}
{{- if and .Values.apiKeys (not .Values.secretName) }}
{{- fail "apiKeys is true, so secretName must name a Secret with ADMIN_KEY and CLUSTER_TOKEN" }}
{{- end }}
{{- /* Removing the replicas field, in an upgrade or a rollback, would scale the cluster down to one node. */}}
{{- $autoscaled := toString .Values.autoscaling.enabled }}
{{- $installed := dig "metadata" "annotations" "scheduled-db/autoscaled" $autoscaled (lookup "apps/v1" "StatefulSet" .Release.Namespace $name) }}
{{- if ne $installed $autoscaled }}
{{- fail (printf "autoscaling.enabled is %s, but must stay %s; see \"Enabling autoscaling later\" in k8s/helm.md" $autoscaled $installed) }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
{{ include "scheduled-db.metadata" (list . "") }}
  annotations:
    scheduled-db/autoscaled: {{ quote $autoscaled }}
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
        prometheus.io/scrape: "true"
        prometheus.io/port: "8080"
        prometheus.io/path: /metrics
        {{- if $tls }}
        prometheus.io/scheme: https
        {{- end }}
        {{- /* Not a hash of the ConfigMap, whose BOOTSTRAP_EXPECT follows replicas but matters only to empty nodes. */}}
        scheduled-db/settings-hash: {{ toJson .Values.settings | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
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
      terminationGracePeriodSeconds: 140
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
              value: {{ $name }}
            - name: CLUSTER_NAME
              value: $(KUBERNETES_SERVICE_NAME)
            - name: RAFT_ADVERTISE_HOST
              value: $(POD_NAME).$(KUBERNETES_SERVICE_NAME).$(POD_NAMESPACE).svc
            {{- with .Values.secretName }}
            - name: CLUSTER_TOKEN
              valueFrom:
                secretKeyRef: {name: {{ quote . }}, key: CLUSTER_TOKEN}
            {{- end }}
            {{- if .Values.apiKeys }}
            - {name: ADMIN_KEY_FILE, value: /etc/scheduled-db/keys/admin.key}
            - {name: SCHEDULED_DB_KEY_FILE, value: /etc/scheduled-db/keys/admin.key}
            {{- end }}
            {{- if $tls }}
            - {name: TLS_CERT_FILE, value: /etc/scheduled-db/certificates/tls.crt}
            - {name: TLS_KEY_FILE, value: /etc/scheduled-db/certificates/tls.key}
            - {name: TLS_CA_FILE, value: /etc/scheduled-db/certificates/ca.crt}
            - {name: SCHEDULED_DB_URL, value: "https://$(RAFT_ADVERTISE_HOST):8080"}
            - {name: SCHEDULED_DB_CA_FILE, value: /etc/scheduled-db/certificates/ca.crt}
            {{- end }}
            {{- range $setting, $file := $files }}
            - {name: {{ $setting }}, value: /etc/scheduled-db/files/{{ $setting }}/{{ $file.key }}}
            {{- end }}
            {{- with .Values.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          {{- if .Values.maintenance }}
          command: [sh, -c, "trap exit TERM; sleep infinity & wait"]
          {{- else }}
          startupProbe:
            httpGet:
              path: /health/started
              port: http
              {{- if $tls }}
              scheme: HTTPS
              {{- end }}
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 900
          livenessProbe:
            httpGet:
              path: /health/live
              port: http
              {{- if $tls }}
              scheme: HTTPS
              {{- end }}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /health/ready
              port: http
              {{- if $tls }}
              scheme: HTTPS
              {{- end }}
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
            secretName: {{ quote .Values.secretName }}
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
