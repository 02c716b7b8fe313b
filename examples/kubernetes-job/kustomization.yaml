apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: default
resources: [deployment.yaml, rbac.yaml, template.yaml]
configMapGenerator:
  - name: job-runner
    files: [commands.yaml, run-job.sh]
