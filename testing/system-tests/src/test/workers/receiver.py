"""Signs recorded webhook requests, passes them to the package, and prints which of them are new."""

import base64
import hmac
import json
import sys
import time
from pathlib import Path

import inorder
import tests.conftest  # noqa: F401  Has the stand-in for the Standard Webhooks library.

store, secret, requests = sys.argv[1:]
key = base64.b64decode(secret.removeprefix("whsec_"))

for line in Path(requests).read_bytes().splitlines():
    request = json.loads(line)
    webhooks = inorder.Webhooks(store, request["path"].removeprefix("/"), secrets=secret)
    webhooks.on("*")(lambda event: print("handled", event.event_id))
    now = int(time.time())
    signature = hmac.digest(key, f"{request['id']}.{now}.{request['body']}".encode(), "sha256")
    headers = {
        "webhook-id": request["id"],
        "webhook-timestamp": str(now),
        "webhook-signature": "v1," + base64.b64encode(signature).decode(),
    }
    if not webhooks.receive(request["body"].encode(), headers):
        print("repeat")
