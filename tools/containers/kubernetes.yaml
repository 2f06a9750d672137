# Three nodes in Kubernetes. Applications connect to wbcache:6379. The Secret wbcache and PostgreSQL are not
# in this file; docs/start/kubernetes.md has the steps.

# Gives each pod its name, also while the pod is not ready: the nodes get ready only by reaching each other.
apiVersion: v1
kind: Service
metadata:
  name: wbcache-nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: wbcache}
  ports:
    - {name: cluster, port: 6380}
    - {name: client, port: 7101}
    - {name: peer, port: 7201}
    - {name: http, port: 7301}
---
apiVersion: v1
kind: Service
metadata:
  name: wbcache
spec:
  selector: {app.kubernetes.io/name: wbcache}
  ports:
    - {name: redis, port: 6379, targetPort: plain}
    - {name: http, port: 7301, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: wbcache
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: wbcache}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: wbcache
spec:
  serviceName: wbcache-nodes
  replicas: 3 # this number alone adds or removes no node
  # With OrderedReady, the first pod would wait for the others, and they for the first.
  podManagementPolicy: Parallel
  # A RollingUpdate of Parallel pods deletes the highest outdated pod even if a lower one is down, and ignores
  # the disruption budget. That can stop the majority. docs/start/kubernetes.md has the steps of an update.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app.kubernetes.io/name: wbcache}
  template:
    metadata:
      labels: {app.kubernetes.io/name: wbcache}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity: # preferred, so that a trial on one machine works
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: wbcache}
      containers:
        - name: wbnode
          image: wbcache # write the name that you have pushed it under
          imagePullPolicy: IfNotPresent
          args: [--env]
          env:
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - {name: DOMAIN, value: wbcache-nodes.$(NAMESPACE).svc}
            # The nodes that found the cluster. Later pods join through them.
            - {name: WBNODE_NODES, value: "wbcache-0.$(DOMAIN),wbcache-1.$(DOMAIN),wbcache-2.$(DOMAIN)"}
            - {name: WBNODE_NODE_ID, value: ordinal}
            - {name: WBNODE_GROUPS, value: "1"}
            - {name: WBNODE_SOLE_WRITER, value: "true"}
            - {name: WBNODE_WATCH, value: "true"}
            - {name: WBNODE_FLUSH_AGE_MAX_MS, value: "2000"}
            - {name: WBNODE_REDIS_REQUEST_TIMEOUT_MS, value: "4000"}
            - {name: WBNODE_PEER_LISTEN, value: "0.0.0.0:7201"}
            - {name: WBNODE_CLIENT_LISTEN, value: "0.0.0.0:7101"}
            - {name: WBNODE_REDIS_LISTEN, value: "0.0.0.0:6380"}
            - {name: WBNODE_REDIS_PLAIN_LISTEN, value: "0.0.0.0:6379"}
            - {name: WBNODE_HTTP_LISTEN, value: "0.0.0.0:7301"}
            - {name: WBNODE_DATABASE_FILE, value: /run/wbcache/database}
            - {name: WBNODE_PEERS_SECRET_FILE, value: /run/wbcache/peer-secret}
            - {name: WBNODE_USER_DEFAULT_PASSWORD_FILE, value: /run/wbcache/app-password}
            - {name: WBNODE_USER_DEFAULT_RIGHTS, value: "read,write"}
            - {name: WBNODE_USER_ADMIN_PASSWORD_FILE, value: /run/wbcache/admin-password}
            - {name: WBNODE_USER_ADMIN_RIGHTS, value: "read,write,admin"}
            # For wbclient in the container.
            - {name: WBCACHE_CLUSTER, value: "$(DOMAIN):7101"}
            - {name: WBCACHE_USER, value: admin}
            - {name: WBCACHE_PASSWORD_FILE, value: /run/wbcache/admin-password}
          ports:
            - {name: plain, containerPort: 6379}
            - {name: cluster, containerPort: 6380}
            - {name: client, containerPort: 7101}
            - {name: peer, containerPort: 7201}
            - {name: http, containerPort: 7301}
          # A drain goes on only when the new pod has caught up. The other probes begin then. The
          # threshold keeps a pod alive that waits for a leader, or loads a large snapshot.
          startupProbe:
            httpGet: {path: /caught-up, port: http}
            periodSeconds: 2
            failureThreshold: 1000000
          readinessProbe:
            httpGet: {path: /ready, port: http}
            periodSeconds: 2
          livenessProbe:
            httpGet: {path: /live, port: http}
            timeoutSeconds: 10
          lifecycle:
            preStop: # the node serves on until the Service sends it no new connections
              exec: {command: [sleep, "5"]}
          resources: # the default of limits.memory_max follows the limit
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/wbcache}
            - {name: secrets, mountPath: /run/wbcache, readOnly: true}
      volumes:
        - name: secrets
          secret: {secretName: wbcache, defaultMode: 288} # 0440
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
