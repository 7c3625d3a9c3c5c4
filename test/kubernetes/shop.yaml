apiVersion: v1
kind: Namespace
metadata: { name: shop, labels: { team: sales } }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: web, namespace: shop }
automountServiceAccountToken: false
---
apiVersion: v1
kind: ConfigMap
metadata: { name: settings, namespace: shop }
data:
  __proto__: own
  answer: "yes"
  "on": "0123"
  numbers: "1e3"
  octal: "0o17"
  clock: "12:30"
  day: "2026-03-14"
  merge: "<<"
  empty: ""
  lines: "  indented\n\ttab\n\nend \n\n"
  controls: "\uFEFF\e[31m\x7f\x85\u2028\u202e\r\n日本"
binaryData: { bytes: AAH/ }
---
apiVersion: v1
kind: Secret
metadata: { name: login, namespace: shop }
stringData: { password: correct-horse }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: shop }
spec:
  replicas: 2
  strategy: { rollingUpdate: { maxSurge: 50%, maxUnavailable: 0 } }
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      serviceAccountName: web
      tolerations: [{ key: a, operator: Exists, effect: NoExecute, tolerationSeconds: -1 }]
      securityContext: { runAsUser: 0, supplementalGroups: [1, 2] }
      volumes:
        - { name: settings, configMap: { name: settings } }
        - { name: scratch, emptyDir: { sizeLimit: 1Gi } }
      containers:
        - name: web
          image: registry.example/web:1
          ports: [{ name: http, containerPort: 8080 }]
          resources: { requests: { cpu: 100m }, limits: { memory: 128Mi } }
          readinessProbe: { httpGet: { port: http } }
          env: [{ name: PASSWORD, valueFrom: { secretKeyRef: { name: login, key: password } } }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db, namespace: shop }
spec:
  serviceName: db
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec: { serviceAccountName: web, containers: [{ name: db, image: registry.example/db:1 }] }
---
apiVersion: batch/v1
kind: Job
metadata: { name: migrate, namespace: shop }
spec:
  template:
    spec: { serviceAccountName: web, restartPolicy: Never, containers: [{ name: a, image: registry.example/a:1 }] }
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: report, namespace: shop }
spec:
  schedule: "0 0 29 2 *"
  suspend: true
  startingDeadlineSeconds: 9007199254740993
  jobTemplate:
    spec: { template: { spec: { restartPolicy: Never, containers: [{ name: a, image: registry.example/a:1 }] } } }
---
apiVersion: v1
kind: Service
metadata: { name: web, namespace: shop }
spec:
  type: NodePort
  clusterIP: 10.96.0.50
  selector: { app: web }
  ports: [{ port: 80, targetPort: http, nodePort: 30050 }]
---
apiVersion: v1
kind: Service
metadata: { name: admin, namespace: shop }
spec:
  type: NodePort
  clusterIP: 10.96.0.51
  selector: { app: web }
  ports: [{ port: 80, nodePort: 30051 }]
---
apiVersion: v1
kind: Service
metadata: { name: db, namespace: shop }
spec: { clusterIP: None, selector: { app: db }, ports: [{ port: 5432 }] }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: disk }
spec:
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  hostPath: { path: /srv/disk }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data, namespace: shop }
spec: { volumeName: disk, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web, namespace: shop }
spec: { defaultBackend: { service: { name: web, port: { number: 80 } } } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: closed, namespace: shop }
spec: { podSelector: {}, ingress: [{ ports: [{ port: 8080 }] }] }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: web, namespace: shop }
spec: { minAvailable: 1, selector: { matchLabels: { app: web } } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: web, namespace: shop }
spec: { minReplicas: 2, maxReplicas: 4, scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web } }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: reader, namespace: shop }
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: { name: leader, namespace: shop }
spec: { holderIdentity: a, renewTime: "2026-03-14T09:30:00.000120Z" }
---
apiVersion: example.com/v1
kind: Widget
metadata: { name: big, namespace: shop }
spec: { size: 9007199254740993, parts: [a] }
