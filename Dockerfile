# Builds the image from source on JDK 25, and runs it on a minimal Debian.
#   docker build -t scheduled-db .       or scripts/container build, which picks a tool and sets the version
# You can override the base images with any JDK 25, and any Debian 12 or later.
ARG JDK=eclipse-temurin:25-jdk-noble
ARG BASE=debian:trixie-slim

FROM ${JDK} AS build
WORKDIR /src
COPY . .
# Maven's downloads stay in the build cache. The AOT cache is required: without it, a node starts too slowly in a small
# container.
RUN --mount=type=cache,target=/root/.m2 scripts/build && test -s target/scheduled-db/lib/scheduled-db.aot

FROM ${BASE}
# A new value bypasses the build cache, so that the image gets the current CA certificates.
ARG PACKAGES_DATE
# chattr (e2fsprogs) makes Raft votes survive a power failure. busybox provides wget and nslookup for debugging.
RUN apt-get update && \
    apt-get install --yes --no-install-recommends busybox ca-certificates e2fsprogs openssl && \
    rm -rf /var/lib/apt/lists/* /var/cache/apt/* /var/log/apt /var/log/dpkg.log && \
    ln -s busybox /bin/wget && ln -s busybox /bin/nslookup && \
    ln -s /opt/scheduled-db/bin/scheduled-db /usr/local/bin/ && \
    install -d -o 65534 -g 65534 /data
COPY --from=build /src/target/scheduled-db /opt/scheduled-db

ARG VERSION=unversioned
LABEL org.opencontainers.image.title="Scheduled-DB" \
      org.opencontainers.image.description="A replicated job scheduler for webhooks and workers" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}"
# LANG keeps non-ASCII text intact in the log.
ENV DATA_DIR=/data LOG_FORMAT=json LANG=C.UTF-8
# A numeric user lets Kubernetes verify that it isn't root. The node writes only to /data.
USER 65534:65534
VOLUME /data
# The HTTP API and Raft.
EXPOSE 8080 7000
# The launcher execs the JVM, which becomes PID 1 and shuts down gracefully on SIGTERM. Arguments are settings.
ENTRYPOINT ["/opt/scheduled-db/bin/scheduled-db"]
