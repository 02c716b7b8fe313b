apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: default
resources: [../kubernetes-workers, scaled-object.yaml]
patches:
  # KEDA creates its own autoscaler.
  - target: {kind: HorizontalPodAutoscaler}
    patch: |-
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: any
      $patch: delete
