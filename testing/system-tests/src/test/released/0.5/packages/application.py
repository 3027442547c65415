"""An application on the package in its folder. It prints each result after "> "."""

import sys
from decimal import Decimal

import inorder
import psycopg

database, producer_url = sys.argv[1:]


def append(kind, payload, **options):
    try:
        with psycopg.connect(database) as db:
            print("> appended", inorder.append(db, "order:1", kind, payload, **options))
    except inorder.Refused as refusal:
        print("> refused", type(refusal).__name__)


append("order.placed", {"total": Decimal("12.50")}, event_id="e1")
append("order.placed", {"total": Decimal("12.50")}, event_id="e1")
append("order.paid", {}, event_id="e1")
append("order.paid", {}, expected_seq=0)
append("order.placed", {})

producer = inorder.Producer(producer_url)
print("> advanced", producer.advance("order:1", "order.noted", {}, event_id="e2", expected_seq=1))
try:
    producer.advance("order:1", "order.paid", {}, expected_seq=1)
except inorder.Refused as refusal:
    print("> refused", type(refusal).__name__)

with psycopg.connect(database) as connection:
    for flow in inorder.read_flow(connection, "order:1", "order"), producer.read_flow("order:1", "order"):
        print("> flow", flow.seq, flow.state, *flow.legal)
    for events in inorder.read_events(connection, "order:1"), producer.read_events("order:1"):
        print("> events", *(event.event_id for event in events))

worker = inorder.Worker(database, "billing")


@worker.on("order.*")
def handle(event, db):
    if event.seq == 1 and event.attempt == 1:
        raise ValueError("the first attempt fails")
    print("> handled", event.event_id, event.kind, event.json, "attempt", event.attempt)
    if event.seq == 2:
        inorder.append(db, event.flow_id, "order.paid", event_id="e3")
    if event.seq == 3:
        worker.stop()


worker.run()
