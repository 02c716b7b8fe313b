# Shortcuts for scripts/ and kubectl. Run `make` to list them.

# The container image to build, push and deploy, as registry/name. TAG is appended unless IMAGE has a tag or digest.
IMAGE ?= scheduled-db
TAG ?= $(shell scripts/container version)
REFERENCE = $(if $(findstring :,$(notdir $(IMAGE))),$(CHECK_TAG)$(IMAGE),$(IMAGE):$(TAG))
# The overlay in k8s/overlays, and the Kubernetes namespace to deploy it to, by default the overlay's.
OVERLAY ?= production
NAMESPACE ?=

# The name, namespace, image and environment of the overlay's StatefulSet.
INSTALLATION = $(shell { kubectl kustomize k8s/overlays/$(OVERLAY) | kubectl annotate --local --filename - \
  scheduled-db/absent- --output go-template-file=scripts/lib/deploy/installations.tmpl; } 2>/dev/null)
DEPLOYED_NAMESPACE = $(or $(NAMESPACE),$(word 2,$(INSTALLATION)),default)
SELECTED = --namespace $(DEPLOYED_NAMESPACE) --selector environment=$(or $(word 4,$(INSTALLATION)),$(OVERLAY))

# Unless IMAGE or TAG is set, the overlay chooses the image. If it has only a placeholder, such as dev-latest, it gets the
# version. TAG alone applies to the overlay's repository.
is_set = $(filter-out file,$(origin $1))
OVERLAY_IMAGE = $(or $(word 3,$(INSTALLATION)),scheduled-db)
NEEDS_TAG = $(or $(call is_set,TAG),$(filter scheduled-db scheduled-db:%latest,$(OVERLAY_IMAGE)))
RETAGGED = $(shell echo $(OVERLAY_IMAGE) | sed 's/@.*//; s/:[^/]*$$//'):$(TAG)
REQUESTED = $(if $(call is_set,IMAGE),$(REFERENCE),$(if $(NEEDS_TAG),$(RETAGGED)))
DEPLOYMENT = $(strip $(OVERLAY) $(NAMESPACE) $(REQUESTED))
export DEPLOY_TAG_ONLY := $(if $(call is_set,IMAGE),,yes)

# TAG must agree with a tag in IMAGE. An IMAGE on the command line overrides a TAG from the environment.
TAG_APPLIES = $(and $(call is_set,TAG),$(TAG),$(filter command $(origin IMAGE),$(origin TAG)))
CHECK_TAG = $(if $(TAG_APPLIES),$(if $(findstring :$(TAG)@,$(IMAGE)@),,$(error \
  TAG is $(TAG), but IMAGE is $(IMAGE), which has another tag or a digest. Omit one of them)))

# A run that builds or pushes an image must deploy that image.
ifneq ($(and $(filter docker-build docker-push,$(MAKECMDGOALS)),$(filter k8s-deploy,$(MAKECMDGOALS))),)
  DEPLOYED := $(or $(REQUESTED),$(OVERLAY_IMAGE))
  ifneq ($(REFERENCE),$(DEPLOYED))
    $(error This would build or push $(REFERENCE), but deploy $(DEPLOYED). Set IMAGE to the one that you mean)
  endif
endif

.DEFAULT_GOAL := help
.PHONY: help build test test-all test-quick check run cluster docker-build docker-test docker-push k8s-deploy k8s-status logs delete

help: ## Lists the targets
	@sed -n 's/^\([a-z0-9-]*\):.*## \(.*\)/  \1\t\2/p' Makefile | expand -t 18
	@echo "  Variables: IMAGE=$(REFERENCE) OVERLAY=$(OVERLAY) NAMESPACE=$(or $(NAMESPACE),(the overlay's))"

build: ## Builds the linked image: target/scheduled-db
	scripts/build

test: ## Runs the everyday test suite
	scripts/test

test-all: ## Runs all tests
	scripts/test --all

test-quick: ## Runs the fast unit tests
	scripts/test --quick

check: ## Runs the static checks: formatting, lint, Error Prone, NullAway, dependencies, architecture
	scripts/check

run: ## Runs one node on port 8080
	scripts/run

cluster: ## Starts a local three-node cluster; stop it with scripts/cluster stop
	scripts/cluster start

docker-build: ## Builds the container image IMAGE, for PLATFORM if set (linux/amd64 or linux/arm64)
	scripts/container build $(REFERENCE)

docker-test: ## Runs the container tests; needs root, but no daemon or registry
	scripts/container test

docker-push: ## Pushes IMAGE to its registry
	scripts/container push $(REFERENCE)

k8s-deploy: ## Deploys k8s/overlays/OVERLAY with IMAGE to the current kubectl context
	scripts/deploy apply $(DEPLOYMENT)

k8s-status: ## Shows the deployed resources, and what they lack for production
	kubectl get statefulset,pod,service,pvc $(SELECTED),'app in (scheduled-db,scheduled-db-backup,alertmanager)'
	$(if $(INSTALLATION),scripts/deploy status $(word 1,$(INSTALLATION)) $(DEPLOYED_NAMESPACE))

logs: ## Follows the logs of all deployed pods
	kubectl logs --follow --prefix --container scheduled-db --max-log-requests 10 $(SELECTED),app=scheduled-db

delete: ## Deletes the deployed resources, but keeps the volumes
	scripts/deploy delete $(DEPLOYMENT)
