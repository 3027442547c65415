"""Places an order, and bills it exactly once. Run it with: python first_event.py"""

import os
import re
import sys
import time
import uuid

import inorder
import inorder_node
import psycopg

# A URL for SQLAlchemy may name a driver, as in postgresql+asyncpg://, which psycopg would refuse.
DATABASE_URL = re.sub(r"^(\w+)\+\w+:", r"\1:", os.environ["DATABASE_URL"])

worker = inorder.Worker(DATABASE_URL, "demo_billing")


@worker.on("demo_order.placed")
def bill(event: inorder.Event[dict[str, float]], db: psycopg.Connection) -> None:
    # The invoice commits together with the record that the event is handled.
    db.execute("INSERT INTO demo_invoice VALUES (%s, %s)", [event.flow_id, event.payload["total"]])


def main() -> None:
    order = f"demo_order:{uuid.uuid4().hex[:8]}"
    with psycopg.connect(DATABASE_URL, autocommit=True) as db:
        db.execute("CREATE TABLE IF NOT EXISTS demo_order (id text PRIMARY KEY, total numeric)")
        db.execute("CREATE TABLE IF NOT EXISTS demo_invoice (order_id text, total numeric)")

        # The order and its event commit together, or neither does.
        with db.transaction():
            db.execute("INSERT INTO demo_order VALUES (%s, 12.5)", [order])
            inorder.append(db, order, "demo_order.placed", {"total": 12.5})
        print(f"Committed demo_order.placed for {order}")

        with worker:
            for _ in range(600):
                if invoice := db.execute("SELECT total FROM demo_invoice WHERE order_id = %s", [order]).fetchone():
                    print(f"Handled demo_order.placed for {order}: the invoice is for {invoice[0]}")
                    return
                time.sleep(0.1)
    sys.exit("There is no invoice after a minute. Check the subscription's kinds, and the node's warnings.")


if __name__ == "__main__":
    # When `inorder node` runs as a process of its own, as it does in production, call main() alone.
    with inorder_node.start():
        main()
