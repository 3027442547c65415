"""Prints signed webhooks. Usage: WEBHOOK_SECRET=whsec_... python3 receiver.py PORT"""
import base64, hmac, json, os, sys, time  # noqa: I001
from http.server import BaseHTTPRequestHandler, HTTPServer

KEY = base64.b64decode(os.environ["WEBHOOK_SECRET"].removeprefix("whsec_"))

class Receiver(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers.get("content-length", "0")))
        msg_id, sent, signatures = (self.headers.get(f"webhook-{h}", "") for h in ("id", "timestamp", "signature"))
        expected = b"v1," + base64.b64encode(hmac.digest(KEY, f"{msg_id}.{sent}.".encode() + body, "sha256"))
        signed = any(hmac.compare_digest(expected, each) for each in signatures.encode().split())
        if not signed or abs(time.time() - int(sent)) > 300:
            return self.send_error(401)
        event = json.loads(body)["event"]
        print(event["flow_id"], event["seq"], event["kind"], flush=True)  # Your code goes here; drop repeats first.
        self.send_response_only(204)  # Acknowledge only after the work is done.
        self.end_headers()

HTTPServer(("127.0.0.1", int(sys.argv[1])), Receiver).serve_forever()
