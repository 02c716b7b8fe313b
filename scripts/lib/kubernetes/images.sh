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

# Loads the pod sandbox image, and Prometheus under the name that the manifests use.
load_support_images() {
  require_base_image
  printf 'FROM %s\nUSER 65535\nENTRYPOINT ["sh", "-c", "trap exit TERM; sleep infinity & wait"]\n' $BASE_IMAGE |
    load_image "$STATE/cni" localhost/pause:1
  printf 'FROM %s\nCOPY prometheus /bin/\nENTRYPOINT ["/bin/prometheus"]\n' $BASE_IMAGE |
    load_image "$WORK/tools/bin" "$(sed -n 's/^ *image: //p' k8s/base/monitoring/prometheus/prometheus-deployment.yaml)"
}
