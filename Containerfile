# The executable of `npm run release`, with an etcd that proves its backups. The context is the folder of the release:
#
#   docker build -f Containerfile --build-arg ETCD_IMAGE=IMAGE -t quorate .cache/release
#
# IMAGE has etcd in /usr/local/bin, of the same minor version as the cluster. Best take the one that the members run.
ARG ETCD_IMAGE
# Any image with glibc, libstdc++, sh, rm and sleep.
ARG BASE_IMAGE=debian:12-slim

FROM ${ETCD_IMAGE} AS etcd

FROM ${BASE_IMAGE}
# etcdctl, and etcdutl where it exists.
COPY --from=etcd /usr/local/bin/etcd /usr/local/bin/etcd?tl /usr/local/bin/
COPY quorate-*.licenses.txt /usr/share/doc/quorate/licenses.txt
COPY quorate-*-linux-*64 /usr/local/bin/quorate
# With a volume at /tmp, the root file system can be read-only.
ENV PATH=/usr/local/bin:/usr/bin:/bin HOME=/tmp TMPDIR=/tmp
USER 65532:65532
ENTRYPOINT ["quorate"]
