# A cluster of three members on three Linux hosts: the tutorial's own.
#
# Only `name` and `members` are needed. Everything else stands here as a comment with its default, or with a value to
# show its form: a line that starts with `#` and no space is a field; take the `#` away to set it.
# Every value is read as it is written, so 3.10 needs no quotes. ${NAME} takes a value from the environment.

# Name of the cluster: letters, digits, dots and dashes, at most 50.
name: k8s-etcd

# Three or five members (seven at most). The short form is `name: address`, one line each.
members:
  - name: etcd-host0
    # What the other members and the clients dial: an IP address or a host name.
    address: 10.64.3.7
    # Its rack or availability zone, for the choice of a spare.
    #zone: rack-1
    # Separate networks for clients and for peers, other ports, and what etcd binds (IP addresses only):
    #client:
      #address: 10.64.3.7
      #port: 2379
      #listen: [10.64.3.7, 127.0.0.1]
    #peer:
      #address: 10.64.3.7
      #port: 2380
      #listen: [10.64.3.7]
    # Metrics listeners of this member alone, in place of `metrics` below.
    #metrics: [http://10.64.3.7:2381]
    # How this one host is reached, and where its data is, if that differs from `ssh` and `paths` below.
    #ssh:
      #host: etcd-host0
      # What `hostname` prints there. A quorate that runs on that host needs no SSH for this member.
      #machine: etcd-host0
    #paths:
      #data: /data/etcd
      # Where each host has a unit of another name; without `service.unit` below.
      #unit: /etc/systemd/system/etcd-host0.service
  - name: etcd-host1
    address: 10.64.3.8
  - name: etcd-host2
    address: 10.66.3.86

# An even number of members tolerates no more failures than one member fewer; a single one tolerates none.
#allow-even: true
#allow-single: true

# Send keys and data also to hosts where sudo records its input.
#accept-logged-input: true

# ssh: Linux hosts with systemd. local: processes on this machine, on loopback, for trying things out.
# kubeadm: the static pods of kubeadm's nodes; `quorate adopt` writes such a file.
#hosts: ssh

# Hosts are reached through your own OpenSSH: ~/.ssh/config, agent, jump hosts and known_hosts are honoured. Per member
# there is `host` too. `become` says how to become root: none (the login is root), sudo, or sudo-password (you are asked).
#ssh:
  # off: never run ssh; hosts other than this machine count as unreachable.
  #use: on
  #user: admin
  #port: 22
  #identity: ~/.ssh/id_ed25519
  #jump: bastion.example
  # direct: etcd's own ports are reached as they are. tunnel: through the host's ssh; the default with a jump host.
  #ports: tunnel
  #become: sudo

#etcd:
  # Exact. Left out: what the cluster runs, or else the newest that the rules allow.
  #version: 3.5.33
  # --initial-cluster-token. Default: the cluster's name.
  #token: k8s-etcd
  # Any flag of that version, without dashes, that is not quorate's own. Sizes: 8GiB, 512MB or bytes; times: 100ms, 1h.
  #settings:
    #quota-backend-bytes: 8GiB
    #auto-compaction-retention: 1h
    #heartbeat-interval: 100ms
    #election-timeout: 1s
    # Default: the journal. The directory of a log file must exist, and etcd's user must be able to write to it.
    #log-outputs: [stderr, /var/log/etcd/etcd.log]
  # Known hazards of upgrades that you accept; a plan that refuses one gives its name.
  #accept: [gate-3.6]

# Mutual TLS is `on` by default; `tls: off` is plaintext.
#tls:
  # ecdsa-p256, ecdsa-p384, rsa-2048, rsa-3072, rsa-4096 or ed25519.
  #algorithm: ecdsa-p256
  #subject:
    #C: CN
    #ST: BeiJing
    #L: BeiJing
    #O: k8s
    #OU: System
  # Further names for every server certificate, such as a load balancer's.
  #sans: [etcd.example, 192.0.2.10]
  #validity:
    #ca: 10y
    #leaf: 365d
  # Renewal is due when less than this share of a certificate's time is left.
  #renew-at: 0.33
  # A given CA, such as Kubernetes' own, instead of an own one made at first use.
  #ca:
    #cert: /etc/kubernetes/ssl/ca.pem
    #key: /etc/kubernetes/ssl/ca-key.pem
  # A second given CA, only for the members among themselves; not together with `certificates`.
  #peer-ca: { cert: /etc/etcd/ssl/peer-ca.pem, key: /etc/etcd/ssl/peer-ca-key.pem }
  # Given certificates instead of issued ones: one shared pair, or a pair under each member's name.
  #certificates:
    #cert: /etc/etcd/ssl/etcd.pem
    #key: /etc/etcd/ssl/etcd-key.pem
  # A given client pair for quorate itself and for etcdctl.
  #client:
    #cert: /etc/etcd/ssl/etcd.pem
    #key: /etc/etcd/ssl/etcd-key.pem
  # operator: keys are made here and sent. host: they are made on the host (with openssl) and never leave it.
  #keys: operator
  # own: members alone, by their common name. any: every certificate of the CA; for a while, after adopting a cluster.
  #peers: own
  # certified: clients with a certificate of the CA alone. any: also clients without one, as an adopted cluster may have.
  #clients: certified
  # Common name of the members' certificates among themselves.
  #peer-name: k8s-etcd-peer
  # true: members check a CRL from the start. Default: once `quorate certs revoke` has been used.
  #revocation: true

# Users and roles of etcd. `root` is always there: it is quorate itself, known by its certificate.
#auth:
  # false: every client with a certificate has full access, as without this section.
  #enabled: true
  # true: users and roles that this file does not name are removed. Otherwise `plan` warns about them.
  #exclusive: false
  # true: limited users and keys are made also on a version of etcd whose roles do not hold (SECURITY.md).
  #accept-weak-roles: false
  #roles:
    # read, write or readwrite, and one key, a prefix with a star, a range, or * for everything.
    #app: [readwrite /app/*, read /shared/config, read /a .. /c]
    #flannel: [readwrite /kubernetes/network/*]
  #users:
    #kube-apiserver-etcd-client: { roles: [root], certificate: true }
    #flannel: { roles: [flannel], certificate: true }
    # A password is never written here: it comes from a file or the environment, is asked for, or is `generated`.
    #app:
      #roles: [app]
      #password:
        #file: secrets/app-password
    #batch:
      #password:
        #env: BATCH_PASSWORD
    #deploy:
      #password: prompt
    # It logs in with a client certificate of this name: `quorate certs issue metrics`.
    #metrics:
      #certificate: true

# Where members serve /metrics and /health besides the client port: plain http for a scraper without certificate, or https,
# which asks for one. Only IP addresses; 0.0.0.0 is every address of the host. Default: nowhere.
#metrics: [http://0.0.0.0:2381]

# Directories on the hosts. None may be inside another. Two clusters can share hosts if each has its own `name`, ports,
# `service.unit` and `data`.
#paths:
  #data: /var/lib/etcd
  # On a disk of its own; --wal-dir is `wal` in it. Default: the write-ahead log is inside the data directory.
  #wal: /wal/etcd
  # Instead of wal, for a cluster that was built with it: --wal-dir as it is.
  #wal-dir: /data/etcd/wal
  #certificates: /etc/etcd/ssl
  #binaries: /opt/etcd
  #unit: /etc/systemd/system/etcd.service
  #state: /var/lib/quorate/k8s-etcd
  # Symbolic links for people and scripts, here the tutorial's. They never replace another file. Default: none.
  #links:
    #etcd: /root/local/bin/etcd
    #etcdctl: /root/local/bin/etcdctl
    #cert: /etc/etcd/ssl/etcd.pem
    #key: /etc/etcd/ssl/etcd-key.pem
  # The certificate of `tls.ca`, for other programs. Written if it is missing; never changed or removed. Default: none.
  #ca-copy: /etc/kubernetes/ssl/ca.pem

#service:
  #unit: etcd
  #user: etcd
  #group: etcd
  #open-files: 65536
  #memory-max: 8GiB
  #environment: { GOMAXPROCS: 4 }

# Where etcd's binaries come from: sources are tried in this order. `given` is the directory or archive of `from`.
#release:
  #sources: [given, cache, official, distribution, build]
  #from: ./etcd-v3.5.33-linux-amd64.tar.gz
  #mirror: https://github.com/etcd-io/etcd/releases/download
  #suites: [trixie]

# Without this, `quorate backup` writes to the state directory, unencrypted, and keeps everything.
#backup:
  #to:
    #- /srv/backups
    #- ssh://backup@vault.example/etcd
    #- keep: { daily: 30, monthly: 12 }
      #url: s3://backups/etcd
  #every: 1h
  # Or at fixed times, in place of `every`: a time of day, or a cron expression.
  #at: "0 2 * * *"
  #zone: UTC
  # Requested after each scheduled run that leaves a good backup; its receiver alerts when that stops.
  #ping: ${BACKUP_PING}
  #verify: true
  #verify-every: 1d
  # `quorate serve` tries whether a restore would work; no member stops.
  #rehearse-every: 7d
  # `quorate serve` also keeps every change between backups.
  #archive: true
  #keep:
    #last: 3
    #hourly: 24
    #daily: 7
    #weekly: 4
    #monthly: 12
    #yearly: 3
  #compress: gzip
  #encrypt:
    #passphrase-file: /run/secrets/backup
    # Instead of a passphrase: public keys, as `age-keygen -y` prints them, and a file that decrypts.
    #recipients: [age1…]
    #identity: age.key
  #ca-key: true
  # With `hosts: kubeadm` and `encrypt`: what a restore needs on new hosts.
  #control-plane: false
  # Signing keys of other operators.
  #trust: [ann.pub]
  #timeout: 2m

# When `quorate serve` may start drills, and whether it renews certificates then.
#maintenance:
  #window: Sat,Sun 02:00-04:00
  #zone: Asia/Tokyo
  #renew: true

# Whether `quorate serve` repairs members by itself. `heal: on` and `heal: observe` are short for it.
#heal:
  #mode: on
  #grace: 10m
  #pause: 30m
  #per-day: 3
  #probation: 1d
  # Hosts that may replace a dead one, written like `members`, such as {etcd-host3: 10.64.3.9}.
  #spares: {}

# Drills that `quorate serve` starts without asking: one fault each, in turn, while clients check the answers.
#drill:
  #every: 30d
  #faults: [kill-leader, kill-follower, transfer-leadership]

# Programs whose endpoints and certificates `quorate up` keeps current. Their hosts are reached as under `ssh`.
#clients:
  #kubeadm:
    #hosts: [cp1, cp2]
    # The API server's pod must mount it.
    #host-dir: /etc/kubernetes/etcd
  #kube-apiserver:
    #hosts: [master1]
    #unit: kube-apiserver
  #flannel:
    #hosts: [node1]
    #unit: flanneld
    # With `auth`, `quorate up` adds this user to the file.
    #etcd-user: flannel
    # Without `auth`, its key reads and writes all keys, and the first one is delivered only with this.
    #accept-full-access: false

# Passed on to clients. A listed flannel keeps its own prefix unless one is written here.
#consumers:
  #flannel-prefix: /kubernetes/network
  #cluster-cidr: 172.30.0.0/16
  #service-cidr: 10.254.0.0/16

# Your own records: the CA and its key, journals. Relative to this file.
#state: .quorate/k8s-etcd
