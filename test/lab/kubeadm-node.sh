#!/bin/sh
# Runs on a host of the lab, and prepares it for kubeadm: containerd, the images and the unit of kubelet. /srv/programs
# has etcd and the control plane. $1: the repository of the images, $2: etcd's tag, $3: the version of Kubernetes
set -eu

# kubelet changes kernel parameters. These mounts keep it from changing those of this machine.
cat >/usr/local/bin/shield-kernel <<'END'
#!/bin/sh
set -eu
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  own=/run/$(basename "${setting%%=*}")
  echo "${setting#*=}" >"$own"
  mount --bind "$own" "/proc/sys/${setting%%=*}"
done
ln -sf /dev/console /dev/kmsg
END
chmod +x /usr/local/bin/shield-kernel
cat >/etc/systemd/system/shield-kernel.service <<'END'
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/local/bin/shield-kernel
END

cat >/etc/systemd/system/kubelet.service <<'END'
[Unit]
Requires=shield-kernel.service
After=shield-kernel.service containerd.service
StartLimitIntervalSec=0

[Service]
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
ExecStart=/usr/local/bin/kubelet --config=/var/lib/kubelet/config.yaml --kubeconfig=/etc/kubernetes/kubelet.conf \
  --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf $KUBELET_KUBEADM_ARGS
Restart=always
RestartSec=2

[Install]
WantedBy=multi-user.target
END

cat >/etc/containerd/config.toml <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "$1/pause:3.10.1"
  restrict_oom_score_adj = true
  [plugins."io.containerd.grpc.v1.cri".containerd]
    snapshotter = "native"
END
systemctl disable --now docker.service docker.socket
systemctl daemon-reload
systemctl enable containerd kubelet
systemctl restart containerd

# $1: the image's name, $2: its program, $3: more of its configuration
import_image() {
  work=$(mktemp -d /srv/image.XXXXXX)
  mkdir -p "$work/root/usr/local/bin"
  cp "$2" /usr/bin/tini "$work/root/usr/local/bin/"
  # Programs that ldd calls static need the loader too.
  cp --parents --dereference /lib/x86_64-linux-gnu/libc.so.6 /lib64/ld-linux-x86-64.so.2 "$work/root"
  tar -C "$work/root" -cf "$work/layer.tar" .
  digest=$(sha256sum "$work/layer.tar" | cut -d ' ' -f 1)
  cat >"$work/config.json" <<END
{"architecture": "amd64", "os": "linux", "config": {${3-} "Env": ["PATH=/usr/local/bin"]},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$digest"]}}
END
  printf '[{"Config": "config.json", "RepoTags": ["%s"], "Layers": ["layer.tar"]}]' "$1" >"$work/manifest.json"
  tar -C "$work" -c layer.tar config.json manifest.json | ctr --namespace k8s.io images import --snapshotter native -
  rm -r "$work"
}

# As process 1, sleep would ignore SIGTERM, and hold up each reboot for 90 s.
import_image "$1/pause:3.10.1" /bin/sleep '"Entrypoint": ["tini", "--", "sleep", "infinity"],'
import_image "$1/etcd:$2" /srv/programs/etcd
for program in kube-apiserver kube-controller-manager kube-scheduler; do
  import_image "$1/$program:$3" "/srv/programs/$program"
done
rm -r /srv/programs
