{{/* Validates the value `files`, and prints it as JSON, without the entries that are null. */}}
{{- define "scheduled-db.files" -}}
{{- $known := .Files.Get "file-settings.yaml" | fromYaml -}}
{{- $variables := keys (.Values.settings | default dict) -}}
{{- range .Values.env }}{{ $variables = append $variables .name }}{{ end -}}
{{- $files := include "scheduled-db.override" (list dict .Values.files) -}}
{{- range $setting, $file := fromJson $files -}}
{{- if not (hasKey $known $setting) -}}
{{- fail (printf "files.%s isn't a setting that names a file; those are %s" $setting (keys $known | sortAlpha | join ", ")) -}}
{{- else if ne (get $known $setting) "files" -}}
{{- fail (printf "files.%s can't be set: use %s, which also configures the pod for it" $setting (get $known $setting)) -}}
{{- else if eq (empty $file.secretName) (empty $file.configMapName) -}}
{{- fail (printf "files.%s must have exactly one of secretName and configMapName" $setting) -}}
{{- else if has $setting $variables -}}
{{- fail (printf "%s is in files, so it must not be in settings or env" $setting) -}}
{{- end -}}
{{- end -}}
{{- $files -}}
{{- end }}
