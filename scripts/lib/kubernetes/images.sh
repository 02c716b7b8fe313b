# Sourced by scripts/k8s-test: builds container images without a registry, and imports them into the test cluster.
# shellcheck shell=sh

BASE_IMAGE=localhost/debian:12

# Runs buildah on a separate image store. chroot isolation needs no permission to create namespaces.
build_tool() {
  BUILDAH_ISOLATION=chroot buildah --root "$WORK/images" --runroot "$WORK/images-run" "$@"
}

require_base_image() {
  ! build_tool inspect --type image $BASE_IMAGE >/dev/null 2>&1 || return 0
  if [ ! -d "$WORK/debian" ]; then
    echo "Building a Debian base image from packages ..."
    debootstrap --variant=minbase bookworm "$WORK/debian.partial" >"$WORK/debootstrap.log" ||
      fail "debootstrap failed; see $WORK/debootstrap.log"
    mv "$WORK/debian.partial" "$WORK/debian"
  fi
  rm -rf "$WORK"/debian/var/cache/apt/* "$WORK"/debian/usr/share/doc/* "$WORK"/debian/usr/share/locale/*
  printf 'FROM scratch\nCOPY . /\n' | build_tool build --quiet --tag $BASE_IMAGE --file - "$WORK/debian" >/dev/null
  rm -rf "$WORK/debian"
}

# Builds the Dockerfile on standard input in directory $1, and imports the image under the names $2...
load_image() {
  context=$1
  shift
  build_tool build --layers --build-arg BASE=$BASE_IMAGE --tag localhost/k8s-test --file - "$context" \
    >"$STATE/logs/buildah.log" 2>&1 || fail "$1 couldn't be built; see $STATE/logs/buildah.log"
  build_tool push --quiet localhost/k8s-test "docker-archive:$STATE/image.tar:localhost/k8s-test:latest"
  on_node ctr --namespace k8s.io images import "$STATE/image.tar" >/dev/null
  rm "$STATE/image.tar"
  for name in "$@"; do
    on_node ctr --namespace k8s.io images tag --force localhost/k8s-test:latest "$(full_image_name "$name")" >/dev/null
  done
}

# Prints image name $1 the way the kubelet expands it.
full_image_name() {
  case $1 in
    localhost/* | *.*/*) echo "$1" ;;
    */*) echo "docker.io/$1" ;;
    *) echo "docker.io/library/$1" ;;
  esac
}

# Loads the linked image in directory $1 under the names $2... The image is the last stage of the project's Dockerfile.
load_product_image() {
  [ $# -ge 2 ] || fail "load requires a directory and an image name, as in: load $IMAGE scheduled-db:dev-latest"
  [ -x "$1/bin/scheduled-db" ] || fail "$1 isn't a linked image; run scripts/build"
  require_base_image
  {
    printf 'ARG BASE\nFROM scratch AS build\nCOPY . /src/target/scheduled-db\n'
    # shellcheck disable=SC2016 # the Dockerfile's variable
    sed -n '/^FROM ${BASE}/,$p' Dockerfile
  } | load_image "$@"
}

# Calls load_product_image, unless this cluster already has the current content of directory $1 under the name $2.
load_if_changed() {
  content="$2 $(find "$1" Dockerfile -type f -printf '%p %s %T@\n' | cksum)"
  [ "$(grep -s "^$2 " "$STATE/loaded" | tail -n 1)" != "$content" ] || return 0
  load_product_image "$@"
  # The example's Dockerfile would download kubectl from a registry.
  if [ "$1" = "$IMAGE" ]; then
    build_tool tag localhost/k8s-test localhost/scheduled-db
    sed 's/^ARG IMAGE=.*/ARG IMAGE=localhost\/scheduled-db/; s/--from=[^ ]* \/bin\///' examples/kubernetes-job/Dockerfile |
      load_image "$WORK/tools/bin" "$(image_in examples/kubernetes-job/deployment.yaml)"
  fi
  echo "$content" >>"$STATE/loaded"
}

# Loads the project's image under all names that the overlays, the examples and the manual use.
load_tested_images() {
  load_if_changed "$IMAGE" "scheduled-db:$(project_version)" "registry.example.com/scheduled-db:$(project_version)" \
    scheduled-db:staging-latest scheduled-db:dev-latest
}

# Prints the first image that manifest $1 names.
image_in() {
  sed -n '/^ *image: /{s///p;q;}' "$1"
}

# As in the real image, the shell and its tools are BusyBox's. Debian's Alertmanager reads its templates from files.
load_alertmanager() {
  mkdir -p "$WORK/alertmanager"
  tar -C / -c usr/bin/amtool usr/share/prometheus/alertmanager | tar -C "$WORK/alertmanager" -x
  cp -p /usr/bin/prometheus-alertmanager "$WORK/alertmanager/usr/bin/alertmanager"
  chmod -R a+rX "$WORK/alertmanager"
  printf 'FROM %s\nRUN %s\nCOPY . /\n' $BASE_IMAGE \
    'apt-get update && apt-get install --yes busybox && busybox --install -s /usr/local/bin' |
    load_image "$WORK/alertmanager" "$(image_in k8s/components/alertmanager/resources/alertmanager.yaml)"
}

# Loads the pod sandbox image, and stand-ins for the public images that the manifests use.
load_support_images() {
  require_base_image
  printf 'FROM %s\nUSER 65535\nENTRYPOINT ["sh", "-c", "trap exit TERM; sleep infinity & wait"]\n' $BASE_IMAGE |
    load_image "$STATE/cni" localhost/pause:1
  printf 'FROM %s\nCOPY prometheus /bin/\nENTRYPOINT ["/bin/prometheus"]\n' $BASE_IMAGE |
    load_image "$WORK/tools/bin" "$(image_in k8s/base/monitoring/prometheus/prometheus-deployment.yaml)"
  load_alertmanager
  printf 'FROM %s\nCOPY rclone /usr/local/bin/\n' $BASE_IMAGE |
    load_image "$WORK/tools/bin" "$(image_in k8s/components/backups/deployment.yaml)" \
      "$(image_in examples/kubernetes-job/template.yaml)"
}
