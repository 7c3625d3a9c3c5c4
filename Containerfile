# The executable of `npm run release`, with an etcd that proves its backups. The context is the folder of the release:
#
#   docker build -f Containerfile --build-arg ETCD_IMAGE=IMAGE -t quorate .cache/release
#
# IMAGE has etcd in /usr/local/bin, of the same minor version as the cluster. Since 3.6 it needs etcdutl there too.
ARG ETCD_IMAGE
# Any image with glibc, libstdc++, sh, rm and sleep.
ARG BASE_IMAGE=debian:12-slim

FROM ${ETCD_IMAGE} AS etcd

FROM ${BASE_IMAGE}
# etcdctl, and etcdutl where it exists.
COPY --from=etcd /usr/local/bin/etcd /usr/local/bin/etcd?tl /usr/local/bin/
# Which executable of the release: x64 or arm64.
ARG ARCH=x64
COPY quorate-*-linux-${ARCH}.licenses.txt /usr/share/doc/quorate/licenses.txt
COPY quorate-*-linux-${ARCH}.libatomic.so.1 /usr/local/bin/libatomic.so.1
COPY quorate-*-linux-${ARCH} /usr/local/bin/quorate
# With a volume at /tmp, the root file system can be read-only.
ENV PATH=/usr/local/bin:/usr/bin:/bin HOME=/tmp TMPDIR=/tmp
# Since 3.6, only etcdutl restores a snapshot, and some images of etcd lack it. Every test restore would fail.
RUN set -e; version=$(etcd --version); \
  case $version in *"etcd Version: 3."[45].*) tool=etcdctl ;; *) tool=etcdutl ;; esac; \
  etcdutl version || "$tool" version || { echo "ETCD_IMAGE has no $tool: take etcd's own image of that version" >&2; exit 1; }
RUN quorate --version || { echo "quorate for $ARCH does not run in this image: check ARCH and BASE_IMAGE" >&2; exit 1; }
USER 65532:65532
ENTRYPOINT ["quorate"]
