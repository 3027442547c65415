apiVersion: apps/v1
kind: Deployment
metadata:
  name: payments-node
spec:
  # All state is in PostgreSQL, so the replicas are interchangeable.
  replicas: 2
  selector:
    matchLabels: &labels
      app.kubernetes.io/name: inorder-node
      app.kubernetes.io/instance: payments
  template:
    metadata:
      labels: *labels
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # A node gives up its stop after 15 seconds, and logs what it was waiting for.
      terminationGracePeriodSeconds: 30
      containers:
        - name: node
          image: inorder-node
          args: [/etc/inorder/node/inorder.yaml]
          envFrom:
            - secretRef: { name: payments-node }
          ports:
            - { name: producer, containerPort: 8081 }
            - { name: consumer, containerPort: 8082 }
            - { name: console, containerPort: 8083 }
          # The ports open after the schemas are upgraded. A restart would roll that back, so allow an hour.
          startupProbe:
            httpGet: { path: /health/live, port: console }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 1800
          # This passes while the database is down, which a restart would not cure.
          livenessProbe:
            httpGet: { path: /health/live, port: console }
            timeoutSeconds: 5
          # This covers the producer and the consumer. It passes while an upstream is down.
          readinessProbe:
            httpGet: { path: /health/ready, port: console }
            periodSeconds: 5
            timeoutSeconds: 5
          # The heap is half of the limit.
          resources:
            requests: { cpu: 250m, memory: 512Mi }
            limits: { memory: 512Mi }
          securityContext:
            runAsNonRoot: true
            runAsUser: 10001
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            seccompProfile: { type: RuntimeDefault }
          volumeMounts:
            - { name: node, mountPath: /etc/inorder/node, readOnly: true }
            - { name: flows, mountPath: /etc/inorder/flows, readOnly: true }
      volumes:
        - { name: node, configMap: { name: payments-node } }
        - { name: flows, configMap: { name: payments-flows } }
---
# Other nodes read this one's feed at http://payments-node:8081.
apiVersion: v1
kind: Service
metadata:
  name: payments-node
spec:
  selector:
    app.kubernetes.io/name: inorder-node
    app.kubernetes.io/instance: payments
  ports:
    - { name: producer, port: 8081, targetPort: producer }
    - { name: consumer, port: 8082, targetPort: consumer }
    - { name: console, port: 8083, targetPort: console }
