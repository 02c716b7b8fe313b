# Rejects a manifest that would lower the number of replicas of a Scheduled-DB cluster, in any namespace, because the
# removed nodes would empty their volumes. `kubectl scale` and the autoscaler use the scale subresource, which this
# policy doesn't match. Needs Kubernetes 1.30 or later.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: scheduled-db-replicas
  labels:
    app.kubernetes.io/name: scheduled-db
    app.kubernetes.io/part-of: scheduled-db
spec:
  matchConstraints:
    objectSelector:
      matchLabels:
        app: scheduled-db
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        resources: [statefulsets]
        operations: [UPDATE]
  validations:
    - expression: object.spec.replicas >= oldObject.spec.replicas
      messageExpression: >-
        'this change would lower the replicas from ' + string(oldObject.spec.replicas) + ' to ' +
        string(object.spec.replicas) + '; deploy with scripts/deploy apply, or scale down with kubectl scale'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: scheduled-db-replicas
  labels:
    app.kubernetes.io/name: scheduled-db
    app.kubernetes.io/part-of: scheduled-db
spec:
  policyName: scheduled-db-replicas
  validationActions: [Deny]
