"""WorkerContract has the scenarios that the workers of all languages share."""

import asyncio
import contextlib
import os
import sys
import threading
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass
from decimal import Decimal

import httpx
import psycopg
import psycopg_pool
import pydantic
import pytest
import sqlalchemy
from opentelemetry import trace
from opentelemetry.sdk.trace import TracerProvider
from sqlalchemy.orm import DeclarativeBase, Mapped, Session, mapped_column, scoped_session, sessionmaker

import inorder
from inorder import Event

WAITING_FOR_THIS_TRANSACTION = """SELECT count(*) FROM pg_locks JOIN pg_locks AS held USING (transactionid)
    WHERE NOT pg_locks.granted AND held.pid = pg_backend_pid()"""


@dataclass
class Priced:
    total: Decimal


class Named(pydantic.BaseModel):
    name: str


@pytest.fixture
def worker(url, name):
    return inorder.Worker(url, name)


def test_worker_subscribes_and_the_most_specific_handler_gets_a_typed_payload(worker, append, name, eventually):
    seen = []

    @worker.on(f"job.{name}.priced")
    def priced(event: Event[Priced]):
        seen.append(event.payload)

    @worker.on(f"job.{name}.named")
    def named(event: "Event[Named]", db: "Unimported", default=1):  # noqa: F821
        seen.append(event.payload)

    worker.on(f"job.{name}.*")(lambda event: seen.append((event.seq + 1, event.json, event.committed_at.year > 2000)))
    append("priced", Priced(Decimal("1.123456789012345678")))
    append("named", Named(name="a"))
    append("other", '{"a":1.50}')

    with worker:
        eventually(lambda: len(seen) == 3)
    assert seen == [Priced(Decimal("1.123456789012345678")), Named(name="a"), (4, '{"a":1.50}', True)]


@pytest.mark.parametrize("driver", ["blocking", "psycopg", "asyncpg"])
def test_added_kind_gets_the_events_between_subscribe_and_the_start(
    url, db, append, consumer, name, eventually, driver
):
    db.execute("SELECT inbox.subscribe(%s, %s)", [name, [f"job.{name}.old"]])
    seen = []

    async def note(event):
        seen.append(event.kind)

    worker = inorder.Worker(url, name)
    worker.on(f"job.{name}.new")(lambda event: seen.append(event.kind))
    if driver == "blocking":
        worker.subscribe()
    else:
        other = inorder.AsyncWorker(url.replace(":", f"+{driver}:", 1), name)
        other.on(f"job.{name}.new")(note)
        asyncio.run(other.subscribe())
    append("new")
    eventually(lambda: consumer.get(f"/subscriptions/{name}").json()["lag"] == 1)

    with worker:
        eventually(lambda: seen)
    assert seen == [f"job.{name}.new"]


def test_kind_that_is_added_after_its_event_gets_it(worker, db, append, name, consumer, eventually):
    db.execute("SELECT inbox.subscribe(%s, %s)", [name, [f"job.{name}.old"]])
    append("new")
    eventually(lambda: consumer.get(f"/projection/{name}?source=app").is_success)
    seen = []
    worker.on(f"job.{name}.new")(lambda event: seen.append((event.kind, event.is_history)))

    with worker:
        eventually(lambda: seen)
    assert seen == [(f"job.{name}.new", False)]


def test_new_name_is_refused_until_the_worker_states_the_former_one(url, append, name, consumer, eventually):
    seen = []

    def named(subscription, **settings):
        worker = inorder.Worker(url, subscription, **settings)
        worker.on(f"job.{name}.*")(lambda event: seen.append(event.seq))
        return worker

    append("a")
    with named(f"{name}_old"):
        eventually(lambda: seen)
    append("b")
    with pytest.raises(Exception, match=f"subscription {name}_old has handled"):
        named(name).subscribe()
    with named(name, formerly=f"{name}_old"):
        eventually(lambda: 2 in seen)

    consumer.request("DELETE", f"/subscriptions/{name}_old", json={"force": True})
    assert seen == [1, 2]


def test_kind_that_never_arrives_is_an_outage_while_others_are_handled(worker, append, name, consumer, eventually):
    kinds = [f"job.{name}.a", f"job.{name}.lacking"]
    consumer.put(f"/subscriptions/{name}", json={"kinds": kinds[:1]}).raise_for_status()
    seen = []
    worker.on(*kinds)(lambda event: seen.append(event.seq))
    append("a")

    with worker:
        eventually(lambda: seen)
        assert f"{kinds[1]} is never called" in str(worker.outage)
        consumer.put(f"/subscriptions/{name}", json={"kinds": kinds}).raise_for_status()
        eventually(lambda: worker.outage is None)


def test_subscribe_raises_without_a_handler_or_the_grant(url, name):
    worker = inorder.Worker(url.replace("user=app", "user=appender"), name)
    with pytest.raises(RuntimeError, match="needs a handler"):
        worker.subscribe()

    worker.on(f"job.{name}.a")(lambda event: None)
    with pytest.raises(Exception, match="permission denied for schema inbox"):
        worker.subscribe()


def test_handler_is_refused_after_subscribe(url, name):
    worker = inorder.Worker(url, name)
    worker.on(f"job.{name}.a")(lambda event: None)
    worker.subscribe()

    with pytest.raises(ValueError, match=r"before subscribe\(\)"):
        worker.on(f"job.{name}.b")(lambda event: None)


def test_serializable_subscribe_succeeds_beside_another_one(url, db, consumer, name, eventually):
    db.execute("SELECT inbox.subscribe(%s, '{unused.a}')", [name])
    worker = inorder.Worker(f"{url}&options=-cdefault_transaction_isolation%3Dserializable", name)
    worker.on("unused.c")(lambda event: None)

    with ThreadPoolExecutor() as threads:
        with db.transaction():
            db.execute("SELECT inbox.subscribe(%s, '{unused.b}')", [name])
            subscribing = threads.submit(worker.subscribe)
            eventually(lambda: db.execute(WAITING_FOR_THIS_TRANSACTION).fetchone()[0])
        subscribing.result()

    assert consumer.get(f"/subscriptions/{name}").json()["kinds"] == ["unused.a", "unused.b", "unused.c"]


def test_handler_can_tell_a_replayed_event_from_a_new_one(worker, append, consumer, name, eventually):
    seen = []
    worker.on(f"job.{name}.*")(lambda event: seen.append(event))
    append("a", {})

    with worker:
        eventually(lambda: len(seen) == 1)
        replay = {"actor": "test", "reason": "test", "force": True}
        consumer.post(f"/subscriptions/{name}/replay", json=replay).raise_for_status()
        eventually(lambda: len(seen) == 2)
        append("a", {})
        eventually(lambda: len(seen) == 3)
    assert [(event.seq, event.is_history) for event in seen] == [(1, False), (1, True), (2, False)]
    assert seen[0].replayed_at is seen[2].replayed_at is None
    assert seen[0].committed_at <= seen[1].replayed_at <= seen[2].committed_at


def invalid_payload(event: Event[Named]):
    pass


def generator(event):
    yield


@pytest.mark.parametrize(
    ("handler", "message"),
    [
        (invalid_payload, "the payload is invalid: /"),
        (generator, "instead of finishing its work"),
        (lambda event: sys.exit("a \0 test"), "SystemExit: a   test"),
        (lambda event, db: db.execute("SELECT 1; COMMIT"), "Only Inorder may commit"),
        (lambda event, db: db.execute("ROLLBACK"), "ended the transaction"),
        (lambda event, db: db.rollback(), "rollback() forbidden"),
        (lambda event, db=None, **more: db and [Future()], "instead of finishing its work"),
    ],
)
def test_event_fails_unless_its_handler_finishes_in_the_transaction(worker, append, name, fails_with, handler, message):
    worker.on(f"job.{name}.a")(handler)
    append("a")
    with worker:
        assert fails_with(message)


def test_stored_error_has_its_stack_trace_below_the_first_line(worker, append, name, fails_with):
    def call_the_bank():
        raise ConnectionError("the bank\nis down")

    worker.on(f"job.{name}.a")(lambda event: call_the_bank())
    append("a")
    with worker:
        assert fails_with(r"ConnectionError: the bank is down\n  at call_the_bank (")


def test_wildcard_handler_does_not_get_an_erasure(worker, append, db, name, consumer, fails_with):
    consumer.put(f"/subscriptions/{name}", json={"kinds": ["job.@erased"], "from": "now"}).raise_for_status()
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
        lambda: worker.on("job.b", schema=0),
        lambda: worker.on("job.b", schema="1"),
        lambda: inorder.AsyncWorker(url, "a").on("job.b")(lambda event: None),
        lambda: inorder.Worker(url, "a", batchSize=1),
        lambda: inorder.Worker(url, "two words"),
        lambda: inorder.Worker(url, "a", batch_size=0),
        lambda: inorder.Worker(url, "a", inbox='in"box'),
        lambda: inorder.Worker(url, "a").run(),
    ]:
        with pytest.raises((TypeError, ValueError, RuntimeError)):
            mistake()


@pytest.fixture
def append_version(db, name):
    """Registers a flow type whose event `a` has three versions."""
    definition = {"type": name, "events": {"a": {str(version): {"type": "object"} for version in (1, 2, 3)}}}
    httpx.put(f"{os.environ['PRODUCER_URL']}/flow-types/{name}", json=definition).raise_for_status()

    def append(*versions):
        with db.transaction():
            for version in versions:
                inorder.append(db, name, f"{name}.a", schema=version)

    return append


def test_handler_gets_only_its_versions_and_another_version_fails(worker, append_version, name, fails_with, warnings):
    seen = []
    worker.on(f"{name}.a", schema=1)(lambda event: seen.append(("first", event.schema)))
    worker.on(f"{name}.a", schema=[2])(lambda event: seen.append(("second", event.schema)))
    worker.on(f"{name}.*")(lambda event: seen.append("a less specific kind"))
    append_version(2, 1, 3)
    with worker:
        assert fails_with("no handler for version 3")
    assert (seen, warnings()) == ([("second", 2), ("first", 1)], [])


@pytest.mark.parametrize("kind", ["a", "*"])
def test_handler_without_a_version_gets_only_the_first(kind, worker, append_version, name, fails_with):
    seen = []
    worker.on(f"{name}.{kind}")(lambda event: seen.append(event.schema))
    append_version(1, 2, 1)
    with worker:
        assert fails_with("Add one with schema=2")
    assert seen == [1]


def test_handler_of_all_versions_gets_those_that_no_other_names(worker, append_version, name, eventually):
    seen = []
    worker.on(f"{name}.a", schema="*")(lambda event: seen.append(event.schema))
    worker.on(f"{name}.a", schema=2)(lambda event: seen.append("second"))
    append_version(1, 2, 3)
    with worker:
        assert eventually(lambda: seen == [1, "second", 3])


def test_scoped_session_is_the_handlers_session(url, append, name, rows, eventually, warnings):
    session = scoped_session(sessionmaker(sqlalchemy.create_engine(url.replace(":", "+psycopg2:", 1))))
    worker = inorder.Worker(url, name, connect=session)

    @worker.on(f"job.{name}.a")
    def handle(event):
        session.execute(sqlalchemy.text(f"INSERT INTO {name} VALUES ({event.attempt})"))
        inorder.append(session, f"{name}-reply", "job.a")
        if event.attempt == 1:
            session.commit()

    append("a")
    with worker:
        assert eventually(rows) == [2]
    assert warnings() == []


def test_mistakes_with_a_worker_are_named(url, name, worker):
    with pytest.raises(TypeError, match="such as a sessionmaker"):
        inorder.Worker(url, name, connect=Session())
    with pytest.raises(ValueError, match="with worker:"):
        asyncio.run(asyncio.to_thread(worker.run))


def test_events_of_a_batch_share_no_orm_objects(url, append, name, rows, eventually):
    class Base(DeclarativeBase):
        pass

    class Row(Base):
        __tablename__ = name
        value: Mapped[int] = mapped_column(primary_key=True)

    sessions = sessionmaker(sqlalchemy.create_engine(url.replace(":", "+psycopg:", 1)), autoflush=False)
    worker, seen, kept = inorder.Worker(url, name, connect=sessions, batch_size=10), [], []

    @worker.on(f"job.{name}.a")
    def handle(event, db):
        seen.append((len(list(db)), db.query(Row).count()))
        kept.append(Row(value=event.seq))
        db.add(kept[-1])

    worker.subscribe()
    for _ in range(3):
        append("a")
    with psycopg.connect(url, autocommit=True) as own:
        eventually(lambda: own.execute("SELECT FROM inbox.peek(%s)", [name]).rowcount == 3)
    with worker:
        eventually(lambda: rows() == [1, 2, 3])
    assert seen == [(0, 0), (0, 1), (0, 2)]


@pytest.mark.parametrize("mistake", ["raises", "swallows"])
def test_event_fails_if_its_hook_raises_or_swallows_the_handlers_error(url, append, name, fails_with, mistake):
    around = (lambda event: 1 / 0) if mistake == "raises" else (lambda event: contextlib.suppress(Exception))
    worker = inorder.Worker(url, name, around=around)
    worker.on(f"job.{name}.a")(lambda event: event.payload["missing"])
    append("a")
    with worker:
        assert fails_with("ZeroDivisionError" if mistake == "raises" else "KeyError")


@pytest.mark.parametrize("library", ["sqlalchemy", "psycopg_pool"])
def test_handler_that_never_returns_gives_up_its_place_in_the_pool(url, append, name, eventually, library):
    engine = sqlalchemy.create_engine(url.replace(":", "+psycopg:", 1), pool_size=1, max_overflow=0)
    attempts, released = [], threading.Event()
    with psycopg_pool.ConnectionPool(url, min_size=1, max_size=1, open=False) as pool:
        connect = sessionmaker(engine) if library == "sqlalchemy" else pool.connection
        worker = inorder.Worker(url, name, connect=connect, time_limit=0.2)

        @worker.on(f"job.{name}.a")
        def handle(event):
            attempts.append(event.attempt)
            released.wait()

        append("a")
        with worker:
            try:
                eventually(lambda: len(attempts) >= 2)
            finally:
                released.set()
