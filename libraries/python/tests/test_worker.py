"""WorkerContract has the scenarios that the workers of all languages share."""

import asyncio
import sys
import threading
from concurrent.futures import Future
from dataclasses import dataclass
from decimal import Decimal

import pydantic
import pytest
import sqlalchemy
from opentelemetry import trace
from opentelemetry.sdk.trace import TracerProvider
from sqlalchemy.orm import sessionmaker

import inorder
from inorder import Event


@dataclass
class Priced:
    total: Decimal


class Named(pydantic.BaseModel):
    name: str


@pytest.fixture
def worker(url, name):
    return inorder.Worker(url, name)


@pytest.fixture
def append(db, name):
    def append(kind, payload="{}"):
        with db.transaction():
            inorder.append(db, name, f"job.{name}.{kind}", payload)

    return append


@pytest.fixture
def fails_with(consumer, name, eventually):
    """Waits until the test's flow has failed with a message."""
    return lambda message: eventually(lambda: message in consumer.get(f"/projection/{name}?source=app").text)


def test_worker_subscribes_and_the_most_specific_handler_gets_a_typed_payload(worker, append, name, eventually):
    seen = []

    @worker.on(f"job.{name}.priced")
    def priced(event: Event[Priced]):
        seen.append(event.payload)

    @worker.on(f"job.{name}.named")
    async def named(event: "Event[Named]", db: "Unimported", default=1):  # noqa: F821
        await asyncio.sleep(0)
        seen.append(event.payload)

    worker.on(f"job.{name}.*")(lambda event: seen.append((event.seq + 1, event.json, event.committed_at.year > 2000)))
    append("priced", Priced(Decimal("1.123456789012345678")))
    append("named", Named(name="a"))
    append("other", '{"a":1.50}')

    with worker:
        eventually(lambda: len(seen) == 3)
    assert seen == [Priced(Decimal("1.123456789012345678")), Named(name="a"), (4, '{"a":1.50}', True)]


def invalid_payload(event: Event[Named]):
    pass


async def leaves_a_task(event):
    async def task():
        await asyncio.sleep(0)
        raise ValueError("the task ran")

    asyncio.create_task(task())


async def outlives_a_failed_task(event):
    async def task(message):
        raise ValueError(message)

    with pytest.raises(ValueError):
        await asyncio.create_task(task("awaited and caught"))
    asyncio.create_task(task("failed unnoticed"))
    await asyncio.sleep(0)


def generator(event):
    yield


@pytest.mark.parametrize(
    ("handler", "message"),
    [
        (invalid_payload, "validation error for Named"),
        (generator, "instead of finishing its work"),
        (lambda event: sys.exit("a \0 test"), "SystemExit: a   test"),
        (lambda event, db: db.execute("SELECT 1; COMMIT"), "Only Inorder may commit"),
        (lambda event, db: db.execute("ROLLBACK"), "ended the transaction"),
        (lambda event, db: db.rollback(), "rollback() forbidden"),
        (lambda event, db=None, **more: db and [Future()], "instead of finishing its work"),
        (leaves_a_task, "the task ran"),
        (outlives_a_failed_task, "failed unnoticed"),
    ],
)
def test_event_fails_unless_its_handler_finishes_in_the_transaction(worker, append, name, fails_with, handler, message):
    worker.on(f"job.{name}.a")(handler)
    append("a")
    with worker:
        assert fails_with(message)


def test_wildcard_handler_does_not_get_an_erasure(worker, append, db, name, consumer, fails_with):
    consumer.put(f"/subscriptions/{name}", json={"kinds": ["job.@erased"]}).raise_for_status()
    worker.on("*", "job.*")(lambda event: None)
    append("a")
    db.execute("SELECT outbox.erase(%s)", [name])
    with worker:
        assert fails_with("no handler for job.@erased")


def test_sqlalchemy_session_commits_with_the_event(url, db, append, name, eventually):
    db.execute(f"CREATE TABLE {name} (attempt integer)")
    alchemy = url.replace("postgresql:", "postgresql+psycopg:")
    worker = inorder.Worker(alchemy, name, connect=sessionmaker(sqlalchemy.create_engine(alchemy)))

    @worker.on(f"job.{name}.a")
    def handle(event, session):
        session.execute(sqlalchemy.text(f"INSERT INTO {name} VALUES ({event.attempt})"))
        if event.attempt == 1:
            session.commit()
        if event.attempt == 2:
            session.rollback()
            session.execute(sqlalchemy.text(f"INSERT INTO {name} VALUES (0)"))
            session.commit()

    append("a")
    with worker:
        assert eventually(lambda: db.execute(f"TABLE {name}").fetchall()) == [(3,)]


def test_autocommit_connection_takes_nothing(url, db, append, name, eventually):
    engine = sqlalchemy.create_engine(url.replace("postgresql:", "postgresql+psycopg:"), isolation_level="AUTOCOMMIT")
    worker = inorder.Worker(url, name, connect=engine.connect)
    worker.on(f"job.{name}.a")(lambda event: None)
    append("a")
    with worker:
        assert "autocommit" in str(eventually(lambda: worker.outage))
        assert eventually(lambda: db.execute("SELECT seq FROM inbox.peek(%s)", [name]).fetchall()) == [(1,)]


def test_worker_subscribes_again_if_it_loses_its_connections_during_a_handler(
    url, append, db, name, consumer, eventually
):
    worker = inorder.Worker(f"{url}&application_name={name}", name)

    @worker.on(f"job.{name}.a", f"job.{name}.b")
    def undo_a_kind_as_a_restore_would(event):
        if event.attempt == 1:
            consumer.put(f"/subscriptions/{name}", json={"kinds": [event.kind], "from": "beginning"}).raise_for_status()
            db.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = %s", [name])
            restored.set()

    restored = threading.Event()
    append("a")
    with worker:
        assert restored.wait(120)
        # The timeout is shorter than the time to the next renewal.
        eventually(lambda: f"job.{name}.b" in consumer.get(f"/subscriptions/{name}").text, timeout=50)


def test_shutdown_leaves_a_hanging_handler_after_the_timeout(url, append, name, caplog):
    worker = inorder.Worker(url, name, shutdown_timeout=0.1)
    started, released = threading.Event(), threading.Event()
    worker.on(f"job.{name}.a")(lambda event: (started.set(), released.wait()))
    append("a")
    with worker:
        assert started.wait(120)
    released.set()
    assert "still running" in caplog.text


def test_handler_runs_in_a_child_of_the_appending_span(worker, append, name, eventually):
    trace.set_tracer_provider(TracerProvider())
    spans = []
    worker.on(f"job.{name}.a")(lambda event: spans.append(trace.get_current_span()))
    with trace.get_tracer("test").start_as_current_span("request") as request:
        append("a")
    with worker:
        assert eventually(lambda: spans)[0].parent.span_id == request.get_span_context().span_id


def test_mistakes_in_the_set_up_are_refused_at_once(url, worker):
    def takes_the_payload(payload: Named):
        pass

    worker.on("job.a")(lambda event: None)
    for mistake in [
        lambda: worker.on(takes_the_payload),
        lambda: worker.on("job.b")(takes_the_payload),
        lambda: worker.on("job.a")(lambda event: None),
        lambda: worker.on("job.b")(lambda event, *, db: None),
        lambda: worker.on("job*"),
        lambda: inorder.Worker(url, "two words"),
        lambda: inorder.Worker(url, "a", batch_size=0),
        lambda: inorder.Worker(url, "a", inbox='in"box'),
        lambda: inorder.Worker(url, "a").run(),
    ]:
        with pytest.raises((TypeError, ValueError, RuntimeError)):
            mistake()
