# Proven backups of an etcd, every hour. docs/backup.md#cronjobs-in-kubernetes says how to make the image and the Secret.
apiVersion: v1
kind: ConfigMap
metadata:
  name: quorate-backup
data:
  connection.yaml: |
    name: main
    endpoints: [https://etcd.example:2379]
    cacert: /secrets/ca.crt
    cert: /secrets/client.crt
    key: /secrets/client.key
    state: /backups/records
    backup:
      to: [/backups/vault]
      # Shortly before each job. With a schedule here, a backup by hand takes the place of none of the job's.
      at: "15 * * * *"
      keep: { last: 24, daily: 7, weekly: 4 }
    # The image has the etcd for the proof, so nothing is downloaded.
    release: { sources: [given], from: /usr/local/bin }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: quorate-backup
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 20Gi
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: quorate-backup
spec:
  schedule: "17 * * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A backup that is stored but not proven fails the job too. The next job is the next try.
      backoffLimit: 0
      activeDeadlineSeconds: 3000
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 65532
            runAsGroup: 65532
            fsGroup: 65532
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: backup
              image: registry.example/quorate:0.6.0
              args: [backup, --if-due, --file, /config/connection.yaml, --signing-key, /secrets/signing-key.pem]
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              resources:
                requests: { cpu: 100m, memory: 256Mi }
              volumeMounts:
                - { name: config, mountPath: /config, readOnly: true }
                - { name: secrets, mountPath: /secrets, readOnly: true }
                - { name: backups, mountPath: /backups }
                - { name: work, mountPath: /tmp }
          volumes:
            - name: config
              configMap: { name: quorate-backup }
            - name: secrets
              secret: { secretName: quorate-backup, defaultMode: 288 } # 0440
            - name: backups
              persistentVolumeClaim: { claimName: quorate-backup }
            # The proof restores the backup here, without encryption.
            - name: work
              emptyDir: {}
