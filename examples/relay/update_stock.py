"""Handles order events until interrupted. Usage: python3 update_stock.py DATABASE_URL"""

import sys
import time

import psycopg

HANDLERS = {
    "order.placed": [
        "INSERT INTO reservation VALUES (%(order)s, %(product)s, %(quantity)s)",
        "UPDATE stock SET available = available - %(quantity)s WHERE product = %(product)s",
    ],
    "order.cancelled": [
        "DELETE FROM reservation WHERE order_id = %(order)s",
        "UPDATE stock SET available = available + %(quantity)s WHERE product = %(product)s",
    ],
    "order.shipped": [
        "DELETE FROM reservation WHERE order_id = %(order)s",
        "UPDATE stock SET shipped = shipped + %(quantity)s WHERE product = %(product)s",
    ],
}

if len(sys.argv) != 2:
    sys.exit(__doc__)

with psycopg.connect(sys.argv[1]) as db:
    while True:
        events = db.execute("SELECT flow_id, seq, kind, payload, attempt FROM inbox.take_with_context('stock')").fetchall()
        for flow_id, seq, kind, payload, attempt in events:
            try:
                for statement in HANDLERS[kind]:
                    db.execute(statement, payload)
            except (psycopg.Error, KeyError) as error:
                print(f"attempt {attempt} at seq {seq} of {flow_id} failed: {error!r}", file=sys.stderr)
                db.rollback()  # Returns the whole batch; fail then backs off only this flow.
                db.execute("SELECT inbox.fail('stock', %s, %s, %s)", [flow_id, seq, repr(error)])
                break
        else:
            db.execute("SELECT inbox.done(%s)", [len(events)])
        db.commit()
        if not events:
            time.sleep(0.1)
