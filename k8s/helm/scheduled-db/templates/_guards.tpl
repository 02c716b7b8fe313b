{{/* Checks that fail before Helm changes any object. Without cluster access, `lookup` finds nothing. */}}

{{/* Prints "true", or nothing. With cluster access, even an empty list has fields. */}}
{{- define "scheduled-db.hasClusterAccess" -}}
{{- if lookup "apps/v1" "StatefulSet" .Release.Namespace "" }}true{{ end -}}
{{- end }}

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

{{/* Prints "true" if an object belongs to this release. The argument is a list of the root context and the object. */}}
{{- define "scheduled-db.owns" -}}
{{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" (last .)) (first .).Release.Name }}true{{ end -}}
{{- end }}

{{/* Prints the chart's path within its parent chart, or nothing. It distinguishes the clusters of one release. */}}
{{- define "scheduled-db.subchart" -}}
{{- dir .Template.BasePath | splitList "/charts/" | rest | join "/" -}}
{{- end }}

{{/* Rejects another name, with which Helm would replace the cluster with an empty one. */}}
{{- define "scheduled-db.checkName" -}}
{{- $name := include "scheduled-db.name" . -}}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items -}}
{{- $isCluster := and (include "scheduled-db.owns" (list $ .)) (eq (dig "metadata" "labels" "app" "" .) "scheduled-db") -}}
{{- $subchart := dig "metadata" "annotations" "scheduled-db/subchart" "" . -}}
{{- if and $.Release.IsUpgrade $isCluster (eq $subchart (include "scheduled-db.subchart" $)) (ne .metadata.name $name) -}}
{{- fail (printf "these values would replace the StatefulSet %s with an empty cluster named %s; keep the installation's values, or set fullnameOverride=%[1]s" .metadata.name $name) -}}
{{- end -}}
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

{{- range .spec.volumeClaimTemplates -}}
{{- $size := .spec.resources.requests.storage -}}
{{- if and (eq .metadata.name "data") (ne (include "scheduled-db.kilobytes" $size) (include "scheduled-db.kilobytes" $.Values.storage.size)) -}}
{{- fail (printf "storage.size is %s, but must be %s, the installed size; see \"Enlarging the volumes\" in k8s/helm.md" $.Values.storage.size $size) -}}
{{- end -}}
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

{{/* Rejects a new StatefulSet that would stop pods which `kubectl delete --cascade=orphan` has left. */}}
{{- define "scheduled-db.checkOrphans" -}}
{{- $name := include "scheduled-db.name" . -}}
{{- if not (lookup "apps/v1" "StatefulSet" .Release.Namespace $name) -}}
{{- $replicas := ternary 1 (int .Values.replicas) (not (empty .Values.autoscaling.enabled)) -}}
{{- $stopped := list -}}
{{- range (lookup "v1" "Pod" .Release.Namespace "").items -}}
{{- $isOrphan := not (or .metadata.ownerReferences .metadata.deletionTimestamp) -}}
{{- if and $isOrphan (regexMatch (printf "^%s-[0-9]+$" $name) .metadata.name) -}}
{{- if ge (splitList "-" .metadata.name | last | int) $replicas }}{{ $stopped = append $stopped .metadata.name }}{{ end -}}
{{- end -}}
{{- end -}}
{{- with $stopped -}}
{{- fail (printf "the StatefulSet %s is missing, and a new one would stop %s; see \"Recreating a deleted StatefulSet\" in k8s/helm.md" $name (join ", " .)) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* Prints a Kubernetes quantity in whole kilobytes, so that 1024Mi equals 1Gi. */}}
{{- define "scheduled-db.kilobytes" -}}
{{- $units := dict "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 -}}
{{- $unit := regexFind "[A-Za-z]*$" . -}}
{{- divf (mulf (trimSuffix $unit .) (get $units $unit | default 1)) 1000 | int64 -}}
{{- end }}
