apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources: [node.yaml]

images:
  - name: inorder-node
    newName: registry.example/inorder-node
    newTag: 0.6.0-SNAPSHOT

# A node reads its configuration only at start. The generated names end in a hash of the
# contents, so a change replaces the pods.
configMapGenerator:
  - name: payments-node
    files: [inorder.yaml]
  - name: payments-flows
    files: [flows/payment.yaml]
secretGenerator:
  - name: payments-node
    envs: [secrets.env]
