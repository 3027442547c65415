"""Takes the place of the Standard Webhooks library, which conda-forge lacks, unless that is installed."""

import base64
import hmac
import time


class Webhook:
    def __init__(self, secret):
        self.key = base64.b64decode(secret.removeprefix("whsec_"))

    def verify(self, body, headers):
        signed = f"{headers['webhook-id']}.{headers['webhook-timestamp']}.".encode() + body
        signature = "v1," + base64.b64encode(hmac.digest(self.key, signed, "sha256")).decode()
        assert signature in headers["webhook-signature"].split()
        assert abs(time.time() - int(headers["webhook-timestamp"])) <= 300
