import base64
import contextlib
import hmac
import json
import os
import re
import sqlite3
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import psycopg
import pytest
from fastapi import FastAPI, Request
from fastapi.testclient import TestClient
from sqlalchemy import text
from sqlalchemy.ext.asyncio import async_sessionmaker, create_async_engine

import inorder

SECRET = "whsec_" + "A" * 32
OTHER_SECRET = "whsec_" + "B" * 32


def signed(seq, *, flow="A", origin="", age=0, **members):
    event = {"event_id": f"e{seq}", "flow_id": flow, "kind": "job.a", "payload": {}, "schema": 1, "seq": seq}
    body = json.dumps({"source": "app", "event": event, **members}, separators=",:").encode()
    message_id, second = f"msg_{seq}{origin}", str(int(time.time()) - age)
    signature = hmac.digest(base64.b64decode(SECRET[6:]), f"{message_id}.{second}.".encode() + body, "sha256")
    return body, {
        "Webhook-Id": message_id,
        "Webhook-Timestamp": second,
        "Webhook-Signature": "v1," + base64.b64encode(signature).decode(),
    }


@pytest.fixture(params=["sqlite", "postgresql"])
def receiver(request, url, tmp_path, name):
    """Starts a receiver, as a restarted process would."""

    def start(handler):
        database = url if request.param == "postgresql" else tmp_path / "receiver.db"
        webhooks = inorder.Webhooks(database, name, secrets=[OTHER_SECRET, SECRET])
        webhooks.on("job.*")(handler)
        return webhooks

    return start


def test_webhook_of_a_node_is_handled_and_its_repeat_is_not(receiver, serve, consumer, db, name, eventually):
    events, results = [], []
    webhooks = receiver(lambda event: events.append(event))

    def respond(body, headers):
        results.append(webhooks.receive(body, headers))
        return (500 if len(results) == 1 else 204), b"", {}

    definition = {"kinds": [f"job.{name}"], "webhook": {"url": serve(respond), "secrets": [SECRET]}}
    consumer.put(f"/subscriptions/{name}", json=definition).raise_for_status()
    payload = '{"a":1.50,"payload":"é","schema":2}'
    with db.transaction():
        inorder.append(db, name, f"job.{name}", payload, event_id=f'{name},"payload":')

    eventually(lambda: len(results) == 2)
    assert results == [True, False]
    assert [(event.source, event.flow_id, event.seq, event.json) for event in events] == [("app", name, 1, payload)]


def test_each_event_is_handled_once_across_restarts_even_if_its_seq_is_lower(receiver):
    for request, is_new in [
        (signed(1), True),
        (signed(3), True),
        (signed(3), False),
        (signed(1, committed_at="2031-01-01T00:00:00.000Z"), False),
        (signed(2), True),
        (signed(2, origin="a replay, or a recreated producer"), True),
        (signed(2, origin="a replay, or a recreated producer"), False),
    ]:
        assert receiver(lambda event: None).receive(*request) == is_new


def test_replayed_miss_is_handled_unless_the_event_was_and_no_history_precedes_it(receiver):
    def replayed(seq, day, *, is_history):
        time = f"2031-01-0{day}T00:00:00.000Z"
        return signed(seq, origin=time, replayed_at=time, is_history=is_history, original_id=f"msg_{seq}")

    events = []
    for request, is_new in [
        (signed(1), True),
        (replayed(1, 1, is_history=False), False),
        (replayed(2, 1, is_history=False), True),
        (replayed(2, 2, is_history=False), False),
        (signed(2), False),
        (replayed(2, 3, is_history=True), True),
        (replayed(2, 3, is_history=True), False),
        (replayed(1, 4, is_history=True), True),
        (replayed(2, 4, is_history=False), True),
        (replayed(2, 4, is_history=False), False),
        (replayed(3, 4, is_history=False), True),
        (replayed(2, 5, is_history=True), True),
        (signed(3, after_replay="2031-01-05T00:00:00.000Z"), True),
        (signed(3, after_replay="2031-01-05T00:00:00.000Z"), False),
        (signed(4, after_replay="2031-01-05T00:00:00.000Z"), True),
        (signed(4), False),
    ]:
        assert receiver(lambda event: events.append(event)).receive(*request) == is_new
    assert [(event.replayed_at and event.replayed_at.day, event.is_history) for event in events] == [
        (None, False),
        (1, False),
        (3, True),
        (4, True),
        (4, True),
        (4, False),
        (5, True),
        (None, True),
        (None, False),
    ]


def test_event_from_before_a_rebuild_is_handled_once_more_as_history(receiver, db, tmp_path, name):
    manual = (Path(os.environ["CHECKOUT"]) / "docs/develop/packages.md").read_text()
    mark = next(each for each in re.split("```(?:sql)?", manual) if "'outdated '" in each).replace("stock", name)
    events = []
    assert receiver(lambda event: None).receive(*signed(1))
    for _ in range(2):
        if (file := tmp_path / "receiver.db").exists():
            with contextlib.closing(sqlite3.connect(file)) as own:
                own.executescript(mark)
        else:
            with db.transaction():
                db.execute("LOCK inorder_webhook;" + mark)
        for seq in (1, 1, 2, 2):
            receiver(lambda event: events.append((event.seq, event.is_history))).receive(*signed(seq))
    assert events == [(1, True), (2, False), (1, True), (2, True)]


def rollback_block(db):
    with db:
        raise KeyError


def rollback_signal(db):
    raise psycopg.Rollback


@pytest.mark.parametrize(
    "end", [lambda db: db.commit(), lambda db: db.execute("ROLLBACK"), rollback_block, rollback_signal]
)
def test_handler_that_ends_the_transaction_fails(receiver, end):
    def handle(event, db):
        with contextlib.suppress(KeyError):
            end(db)

    with pytest.raises((RuntimeError, psycopg.Error, psycopg.Rollback, sqlite3.Error)):
        receiver(handle).receive(*signed(1))
    assert receiver(lambda event: None).receive(*signed(1))


def test_failed_handler_rolls_back_its_writes_and_gets_the_retry(receiver, name):
    def handle(event, db):
        db.execute(f"WITH own AS (SELECT {event.attempt}) INSERT INTO {name} SELECT * FROM own")
        assert db.execute(f"SELECT * FROM {name}").fetchall() == [(2,)]

    receiver(lambda event, db: db.execute(f"CREATE TABLE {name} (attempt integer)")).receive(*signed(1))
    with pytest.raises(AssertionError):
        receiver(handle).receive(*signed(2, attempt=1))
    assert receiver(handle).receive(*signed(2, attempt=2))


def test_sqlite_handler_cannot_write_after_an_error_has_rolled_back(tmp_path):
    webhooks = inorder.Webhooks(tmp_path / "db", "a", secrets=SECRET)

    @webhooks.on("*")
    def handle(event, db):
        with contextlib.suppress(sqlite3.IntegrityError):
            db.execute("INSERT OR ROLLBACK INTO inorder_webhook VALUES ('a', 'b', NULL)")
        db.execute("CREATE TABLE leaked (a)")

    with pytest.raises(RuntimeError, match="ended the transaction"):
        webhooks.receive(*signed(1))
    assert sqlite3.connect(tmp_path / "db").execute("PRAGMA table_info(leaked)").fetchall() == []


def test_concurrent_flows_whose_handlers_read_all_succeed(receiver):
    webhooks = receiver(
        lambda event, db: db.execute("SELECT count(*) FROM inorder_webhook").fetchall() and time.sleep(0.02)
    )
    with ThreadPoolExecutor(8) as threads:
        assert all(threads.map(lambda seq: webhooks.receive(*signed(seq, flow=str(seq))), range(1, 9)))


def test_retry_is_refused_while_the_first_request_is_running(receiver):
    def handle(event):
        with pytest.raises(RuntimeError, match="still being handled"):
            webhooks.receive(*signed(1))

    webhooks = receiver(handle)
    assert webhooks.receive(*signed(1))
    assert not webhooks.receive(*signed(1))


def test_unsigned_changed_or_old_request_is_refused(receiver):
    body, headers = signed(1)
    webhooks = receiver(lambda event: pytest.fail("handled"))
    for request in [
        (body, {}),
        (body + b" ", headers),
        (body, headers | {"Webhook-Signature": "x"}),
        signed(1, age=400),
    ]:
        with pytest.raises(inorder.InvalidWebhook):
            webhooks.receive(*request)


def test_fastapi_receives_on_its_own_loop_and_pool(url, name, rows):
    sessions = async_sessionmaker(create_async_engine(url.replace(":", "+asyncpg:", 1)))
    webhooks, app = inorder.Webhooks(url, name, secrets=SECRET, connect=sessions), FastAPI()

    @webhooks.on("job.*")
    async def handle(event, session):
        await session.execute(text(f"INSERT INTO {name} VALUES ({event.attempt})"))
        if event.attempt == 1:
            await session.commit()

    @app.post("/hooks")
    async def hooks(request: Request):
        return await webhooks.receive_async(await request.body(), request.headers)

    with TestClient(app, raise_server_exceptions=False) as client:
        requests = [signed(1, attempt=attempt) for attempt in (1, 2, 3)]
        responses = [client.post("/hooks", content=body, headers=headers).text for body, headers in requests]
    assert (responses, rows()) == (["Internal Server Error", "true", "false"], [2])


def test_connect_that_has_run_a_statement_still_commits(url, name, rows):
    @contextlib.contextmanager
    def connect():
        with contextlib.closing(psycopg.connect(url)) as db:
            db.execute("SET LOCAL statement_timeout = '1min'")
            yield db

    webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=connect)
    webhooks.on("*")(lambda event, db: db.execute(f"INSERT INTO {name} VALUES (1)"))

    assert ([webhooks.receive(*signed(1)) for _ in range(2)], rows()) == ([True, False], [1])
