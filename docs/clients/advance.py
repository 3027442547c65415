#!/usr/bin/env python3
"""Completes a flow: advance.py FLOW AMOUNT. Safe to rerun."""

import json
import os
import sys
import time
from http.client import HTTPException
from urllib.error import HTTPError
from urllib.request import Request, urlopen

PRODUCER = os.environ.get("PRODUCER_URL", "http://127.0.0.1:8081")
KINDS = ["reserved", "confirmed", "released"]


def send(path, body=None):
    """Retries transient failures; the event_id makes that safe."""
    data = json.dumps(body).encode() if body else None
    request = Request(PRODUCER + path, data, {"Content-Type": "application/json"})
    for backoff in [0.1, 0.2, 0.5, 1, 2, 5, 10, 10]:
        try:
            with urlopen(request, timeout=40) as response:
                return response.status, json.load(response)
        except HTTPError as e:
            if e.code < 500 and e.code not in (408, 429):
                return e.code, json.load(e)
            backoff = max(backoff, int(e.headers.get("Retry-After", 0)))
        except (OSError, HTTPException):
            pass  # Outcome unknown: retry.
        time.sleep(backoff)
    sys.exit("no response; run this again later")


flow, amount = sys.argv[1], int(sys.argv[2])
while True:
    status, now = send(f"/flows/{flow}")
    seq = now["seq"] if status == 200 else 0
    if seq == len(KINDS):
        break
    kind = KINDS[seq]
    body = {"event_id": f"{flow}-{kind}", "expected_seq": seq, "kind": kind, "payload": {"amount": amount}}
    status, response = send(f"/flows/{flow}/advance", body)
    if status == 412:
        continue  # stale: reread the flow
    if status >= 400:
        sys.exit(json.dumps(response))  # not retryable
    print(kind, "is committed")

_, now = send(f"/flows/{flow}?wait=applied:{len(KINDS)}")
print(", ".join(f"{seq} {ledger}" for ledger, seq in now["ledgers"].items()))
