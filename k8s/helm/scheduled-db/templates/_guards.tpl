{{/* Checks that fail before Helm changes any object. Without cluster access, `lookup` finds nothing. */}}

{{/* Rejects two aliases with the same name or selector. .Release is the only map that subcharts share. */}}
{{- define "scheduled-db.checkAliases" -}}
{{- $identity := set (include "scheduled-db.environment" . | fromYaml) "fullnameOverride" (include "scheduled-db.name" .) -}}
{{- range $field := list "fullnameOverride" "environment" -}}
{{- $key := printf "scheduled-db/%s/%s" $field (get $identity $field) -}}
{{- $owner := get $.Release $key | default $.Template.BasePath -}}
{{- if ne $owner $.Template.BasePath -}}
{{- fail (printf "%s and %s both use %q; give each its own %s" (dir $owner) (dir $.Template.BasePath) (get $identity $field) $field) -}}
{{- end -}}
{{- $_ := set $.Release $key $owner -}}
{{- end -}}
{{- end }}

{{/* Prints the installed image's tag if the chart's default tag is about to replace it. */}}
{{- define "scheduled-db.replacedTag" -}}
{{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "scheduled-db.name" .) -}}
{{- range dig "spec" "template" "spec" "containers" list $installed -}}
{{- $tag := base .image | splitList ":" | rest | join ":" -}}
{{- if and (eq .name "scheduled-db") (not $.Values.image.tag) (ne $tag $.Chart.AppVersion) }}{{ $tag }}{{ end -}}
{{- end -}}
{{- end }}

{{/* Rejects changes that would damage the installed cluster. */}}
{{- define "scheduled-db.checkUpgrade" -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "scheduled-db.name" .) -}}

{{- /* Removing the replicas field, in an upgrade or a rollback, would scale the cluster down to one node. */ -}}
{{- $autoscaled := toString $.Values.autoscaling.enabled -}}
{{- $installed := dig "metadata" "annotations" "scheduled-db/autoscaled" $autoscaled . -}}
{{- if ne $installed $autoscaled -}}
{{- fail (printf "autoscaling.enabled is %s, but must stay %s; see \"Enabling autoscaling later\" in k8s/helm.md" $autoscaled $installed) -}}
{{- end -}}

{{- /* Kubernetes rejects the StatefulSet's new selector only after the Services have lost their pods. */ -}}
{{- $environment := (include "scheduled-db.environment" $ | fromYaml).environment -}}
{{- $installed = dig "spec" "selector" "matchLabels" "environment" "" . -}}
{{- if ne $installed $environment -}}
{{- fail (printf "environment is %q, but must stay %q, because a StatefulSet's selector can't change" $environment $installed) -}}
{{- end -}}

{{- if $.Values.maintenance -}}
{{- /* BOOTSTRAP_EXPECT follows replicas. If it is too low, the empty nodes can form a cluster of their own. */ -}}
{{- if gt (int .spec.replicas) (int $.Values.replicas) -}}
{{- fail (printf "replicas is %v, but must be %v, the current number of pods, during maintenance" $.Values.replicas .spec.replicas) -}}
{{- end -}}
{{- with include "scheduled-db.replacedTag" $ -}}
{{- fail (printf "image.tag is empty, so maintenance would also change the tag to %s; set image.tag=%s to keep the image" $.Chart.AppVersion .) -}}
{{- end -}}
{{- end -}}

{{- end -}}
{{- end }}
