"""The kit under pytest, on the empty database in TEST_DATABASE_URL."""

import asyncio
import os
import subprocess
import sys
from contextlib import asynccontextmanager

import inorder
import inorder.testing
import psycopg
import pytest
import sqlalchemy
from fastapi import FastAPI
from fastapi.testclient import TestClient
from sqlalchemy.ext.asyncio import async_sessionmaker, create_async_engine
from sqlalchemy.orm import sessionmaker

URL = os.environ["TEST_DATABASE_URL"]

tester = inorder.testing.fixture(URL)


def place(flow_id="A"):
    with psycopg.connect(URL) as db:
        return inorder.append(db, flow_id, "order.placed", {"total": 12.5})


def billing(**settings):
    worker = inorder.Worker(URL, "billing", **settings)
    worker.on("order.placed")(lambda event, db: inorder.append(db, event.flow_id, "order.billed"))
    return worker


def async_billing(**settings):
    worker = inorder.AsyncWorker(URL, "billing", **settings)

    @worker.on("order.placed")
    async def bill(event, db):
        await inorder.append_async(db, event.flow_id, "order.billed")

    return worker


def kinds(events):
    return [event.kind for event in events]


@pytest.mark.parametrize("round", [1, 2])
def test_every_test_starts_without_events(round):
    assert place() == 1


def test_handle_runs_each_subscription_until_nothing_waits(tester):
    seen, audit = [], inorder.Worker(URL, "audit")
    audit.on("*")(lambda event: seen.append((event.source, event.seq)))
    place()

    assert kinds(tester.handle(audit, billing())) == ["order.placed", "order.placed", "order.billed"]
    assert seen == [("shop", 1), ("shop", 2)]
    assert [event.payload for event in tester.appended("A")] == [{"total": 12.5}, {}]
    assert tester.appended("B") == tester.handle(audit, billing()) == []


def test_failure_is_raised_and_rolls_back_and_leaves_the_event_waiting(tester):
    worker = inorder.Worker(URL, "billing")
    worker.on("order.placed")(lambda event, db: inorder.append(db, "A", "order.billed") / 0)
    place()

    with pytest.raises(ZeroDivisionError):
        tester.handle(worker)

    assert kinds(tester.appended()) == kinds(tester.handle(billing()))[:1] == ["order.placed"]


def test_delivered_event_has_its_source_version_and_id(tester):
    worker = inorder.Worker(URL, "payments")
    worker.on("payment.*", schema=[1, 2])(lambda event: None)
    tester.deliver(7, "payment.held")
    tester.deliver(7, "payment.charged", {"cents": 1}, schema=2, event_id="c")

    [first, second] = tester.handle(worker)

    assert (first.source, first.flow_id, first.seq) == ("payments", "7", 1)
    assert (second.seq, second.schema, second.event_id, second.payload) == (2, 2, "c", {"cents": 1})
    assert tester.appended() == []


def test_timeout_is_appended(tester):
    place()
    tester.append_timeout("A")

    assert kinds(tester.appended()) == ["order.placed", "order.expired"]


def test_handler_that_causes_itself_is_stopped(tester, monkeypatch):
    monkeypatch.setattr(inorder.testing, "_HANDLED_LIMIT", 10)
    worker = inorder.Worker(URL, "echo")
    worker.on("note.*")(lambda event, db: inorder.append(db, "N", "note.echoed"))
    tester.deliver("N", "note.made")

    with pytest.raises(AssertionError, match=r"does note\.echoed cause itself"):
        tester.handle(worker)


def test_async_worker_runs_on_the_loop_of_the_test(tester):
    place()
    with pytest.raises(TypeError, match="handle_async"):
        tester.handle(async_billing())

    assert kinds(asyncio.run(tester.handle_async(async_billing()))) == ["order.placed"]


def test_async_worker_runs_on_the_loop_of_fastapi(tester):
    engine = create_async_engine(sqlalchemy.make_url(URL).set(drivername="postgresql+asyncpg"))
    worker = async_billing(connect=async_sessionmaker(engine))

    @asynccontextmanager
    async def lifespan(app):
        async with worker:
            yield
        await engine.dispose()

    with TestClient(FastAPI(lifespan=lifespan)):
        place()
        tester.handle(worker)

    assert kinds(tester.appended()) == ["order.placed", "order.billed"]
    assert worker.outage is None


def test_everything_happens_in_a_transaction_that_the_test_rolls_back(tester):
    with sqlalchemy.create_engine(URL.replace(":", "+psycopg:", 1)).connect() as connection:
        connection.begin()
        sessions = sessionmaker(connection, join_transaction_mode="create_savepoint")
        inside = inorder.testing.Tester(URL, connect=sessions)
        with sessions.begin() as session:
            inorder.append(session, "A", "order.placed", {"total": 1})
        inside.deliver("A", "note.made")

        inside.handle(billing(connect=sessions))

        assert kinds(inside.appended()) == ["order.placed", "order.billed"]
    assert tester.appended() == []


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", None])
def test_saved_script_replaces_the_command(tmp_path, encoding):
    variables = os.environ | {"PATH": str(tmp_path)}
    if encoding:
        (tmp_path / "saved.sql").write_text(inorder.testing.set_up_script(), encoding, newline="\r\n")
        variables["INORDER_TEST_SCRIPT"] = str(tmp_path / "saved.sql")
    program = f"import inorder.testing; inorder.testing.Tester({URL!r}).reset()"

    result = subprocess.run([sys.executable, "-c", program], env=variables, capture_output=True, text=True, check=False)

    assert result.returncode == 0 if encoding else "INORDER_TEST_SCRIPT" in result.stderr
