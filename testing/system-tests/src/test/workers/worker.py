"""What ContractWorker and LibraryWorker do, in Python. The arguments are the same."""

import contextlib
import os
import random
import sys
import threading

import inorder
import psycopg

url, subscriptions, seed, mode = sys.argv[1:]
should_hold = threading.Event()
random.seed(seed)


def say(line):
    os.write(1, f"{line}\n".encode())


def read_requests():
    while os.read(0, 1):
        should_hold.set()
    os._exit(0)


def create(name):
    worker = inorder.Worker(
        url.removeprefix("jdbc:"), name, concurrency=2, batch_size=100, poll_interval=3600 if mode == "woken" else 0.1
    )

    @worker.on("job.noted")
    def insert(event, db):
        say("busy")
        if should_hold.is_set():
            say("holding")
            threading.Event().wait()
        db.execute(
            "INSERT INTO app.handled (subscription, source, flow_id, seq, body) VALUES (%s, %s, %s, %s, %s)",
            [
                name,
                event.source,
                event.flow_id,
                event.seq,
                f"{event.event_id} {event.kind} {event.schema} {event.json}",
            ],
        )

    @worker.on("*", "ledger.@erased")
    def sometimes_throw(event, db):
        insert(event, db)
        if random.randrange(100) == 0:
            raise ValueError("a test")

    @worker.on("job.poisoned")
    def throw(event, db):
        insert(event, db)
        raise ValueError("a test")

    @worker.on("job.committing")
    def commit(event, db):
        insert(event, db)
        db.commit()

    @worker.on("job.swallowing")
    def swallow(event, db):
        insert(event, db)
        with contextlib.suppress(psycopg.Error):
            db.execute("SELECT 1 / 0")

    @worker.on("job.refused")
    def catch_refusal(event, db):
        insert(event, db)
        with contextlib.suppress(inorder.Stale):
            inorder.append(db, f"reply:{event.flow_id}", "job.noted", expected_seq=9)

    @worker.on("job.asked")
    def reply(event, db):
        inorder.append(db, f"reply:{event.flow_id}", "order.placed", event_id=event.idempotency_key("reply"))

    @worker.on("job.called", external=mode == "external")
    def call(event, db):
        say(f"call {event.seq} {event.idempotency_key('call')}")
        if event.seq % 8 == 0 and event.attempt == 1:
            raise ValueError("a test")
        insert(event, db)

    return worker


threading.Thread(target=read_requests, daemon=True).start()
first, *others = map(create, subscriptions.split(","))
with contextlib.ExitStack() as running:
    for other in others:
        running.enter_context(other)
    first.run()
