# The image that scripts/package builds, for a container engine instead. BASE must be the distribution release on which
# the package was built, and the context must hold exactly one package:
#
#   scripts/package --no-image
#   podman build --file Containerfile --tag syndic target/package
ARG BASE=docker.io/library/debian:12-slim
FROM ${BASE}

# The Helm chart runs as this user.
RUN groupadd --gid 10001 syndic && useradd --no-log-init --uid 10001 --gid syndic --home-dir /var/lib/syndic syndic
RUN --mount=type=bind,target=/package \
    apt-get update && \
    apt-get install -y --no-install-recommends /package/syndic_*.deb rclone && \
    rm -rf /var/lib/apt/lists/*

ENV LANG=C.UTF-8
LABEL org.opencontainers.image.title=Syndic
USER 10001:10001
WORKDIR /var/lib/syndic
CMD ["syndic-node", "run"]
