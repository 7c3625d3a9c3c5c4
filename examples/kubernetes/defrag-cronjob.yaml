# Defragments an etcd every night, if that is worth it: one member at a time, and the leader last.
# docs/backup.md#cronjobs-in-kubernetes says how to make the image and the Secret, and what to change on Talos.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: quorate-defrag
spec:
  schedule: "47 3 * * *"
  concurrencyPolicy: Forbid
  # A run that was missed at night is not made up for by day.
  startingDeadlineSeconds: 1800
  jobTemplate:
    spec:
      # The job fails when a member cannot be spared. The next night's run tries again.
      backoffLimit: 0
      activeDeadlineSeconds: 7200
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 65532
            runAsGroup: 65532
            fsGroup: 65532
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: defrag
              image: registry.example/quorate:0.6.0
              args:
                - defrag
                - --yes
                # The threshold: more than half of a member's file is free, and the file is larger than 100 MB.
                - --free-above=50
                - --size-above=100MB
                # One endpoint is enough if the pod reaches the URLs that the members advertise. Otherwise name all.
                - --endpoints=https://etcd.example:2379
                - --cacert=/secrets/ca.crt
                - --cert=/secrets/client.crt
                - --key=/secrets/client.key
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              resources:
                requests: { cpu: 100m, memory: 256Mi }
              volumeMounts:
                - { name: secrets, mountPath: /secrets, readOnly: true }
                - { name: work, mountPath: /tmp }
          volumes:
            # The backup's Secret, without its signing key.
            - name: secrets
              secret:
                secretName: quorate-backup
                defaultMode: 288 # 0440
                items:
                  - { key: ca.crt, path: ca.crt }
                  - { key: client.crt, path: client.crt }
                  - { key: client.key, path: client.key }
            # The journal of the run, and its local lock.
            - name: work
              emptyDir: {}
