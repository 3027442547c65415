"""Places an order over HTTP, and bills it when its webhook arrives. Run it with: python first_event.py"""

import sqlite3
import sys
import threading
import time
import uuid
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import inorder
import inorder_node

# inorder.yaml has the same secret and ports, and defines the subscription.
SECRET = Path("demo_webhook.secret").read_text().strip()
PRODUCER_URL = "http://127.0.0.1:8081"
WEBHOOK_PORT = 8084
DATABASE = "first_event.db"

webhooks = inorder.Webhooks(DATABASE, "demo_billing", secrets=SECRET)


@webhooks.on("demo_order.placed")
def bill(event: inorder.Event[dict[str, float]], db: sqlite3.Connection) -> None:
    # The invoice commits together with the record that drops this event if it arrives again.
    db.execute("INSERT INTO demo_invoice VALUES (?, ?)", [event.flow_id, event.payload["total"]])


class Hooks(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        # If this raises, the node gets no response and sends the event again.
        webhooks.receive(self.rfile.read(int(self.headers["Content-Length"])), self.headers)
        self.send_response_only(204)
        self.end_headers()


def place_order(db: sqlite3.Connection) -> None:
    order = f"demo_order:{uuid.uuid4().hex[:8]}"
    inorder.Producer(PRODUCER_URL).advance(order, "demo_order.placed", {"total": 12.5})
    print(f"Committed demo_order.placed for {order}")

    for _ in range(600):
        if invoices := db.execute("SELECT total FROM demo_invoice WHERE order_id = ?", [order]).fetchall():
            print(f"Handled demo_order.placed for {order}: the invoice is for {invoices[0][0]}")
            return
        time.sleep(0.1)
    sys.exit("There is no invoice after a minute. Check the subscription's kinds, and the node's warnings.")


if __name__ == "__main__":
    with closing(sqlite3.connect(DATABASE)) as db, ThreadingHTTPServer(("127.0.0.1", WEBHOOK_PORT), Hooks) as server:
        db.execute("CREATE TABLE IF NOT EXISTS demo_invoice (order_id text, total numeric)")
        threading.Thread(target=server.serve_forever, daemon=True).start()
        # When `inorder node` runs as a process of its own, as it does in production, call place_order(db) alone.
        with inorder_node.start():
            place_order(db)
        server.shutdown()
