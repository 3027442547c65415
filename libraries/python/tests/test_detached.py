"""A late change to an object of a handler's closed session stops that handler, unless something may have saved it."""

import asyncio
import contextlib
import contextvars
import gc
import pickle
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
import sqlalchemy
from sqlalchemy import orm
from sqlalchemy.ext import asyncio as alchemy
from test_webhooks import SECRET, signed

import inorder


class Row:
    pass


@pytest.fixture(autouse=True)
def mapping(db, name, rows):
    db.execute(f"ALTER TABLE {name} ADD id serial")
    registry = orm.registry()
    columns = [sqlalchemy.Column(each, sqlalchemy.Integer, primary_key=each == "id") for each in ("id", "value")]
    registry.map_imperatively(Row, sqlalchemy.Table(name, registry.metadata, *columns))
    yield
    registry.dispose()


@pytest.fixture
def sessions(url):
    engine = sqlalchemy.create_engine(url.replace(":", "+psycopg:", 1))
    yield orm.sessionmaker(engine)
    engine.dispose()


@pytest.fixture
def outage_after(url, name, sessions):
    """Handles an event that adds a row, and then calls `late(row)` in a thread that the handler has started."""

    def run(late, prepare=lambda db, row: None):
        webhooks, handled, errors = inorder.Webhooks(url, name, secrets=SECRET, connect=sessions), threading.Event(), []

        def later(row):
            try:
                late(row)
            except Exception as error:  # noqa: BLE001
                errors.append(error)

        @webhooks.on("job.*")
        def handle(event, db):
            db.add(row := Row(value=1))
            prepare(db, row)
            threads.submit(handled.wait).add_done_callback(lambda _: later(row))

        with ThreadPoolExecutor() as threads:
            try:
                webhooks.receive(*signed(1))
            finally:
                handled.set()
        gc.collect()
        assert errors == []
        return webhooks.outage

    return run


def change(row):
    row.value = 2
    return row


def test_change_by_a_thread_stops_the_handler(outage_after, rows):
    assert "seq 1 of flow 'A'" in str(outage_after(change))
    assert rows() == [1]


def test_change_by_a_callback_stops_the_handler_without_a_garbage_collection(url, name, rows, eventually):
    async def main():
        engine, handled = alchemy.create_async_engine(url.replace(":", "+asyncpg:", 1)), asyncio.Future()
        webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=alchemy.async_sessionmaker(engine))

        @webhooks.on("job.*")
        async def handle(event, db):
            db.add(row := Row(value=1))
            handled.add_done_callback(lambda _: change(row))

        await webhooks.receive_async(*signed(1))
        handled.set_result(None)
        await engine.dispose()
        return await asyncio.to_thread(eventually, lambda: webhooks.outage, 10)

    gc.disable()
    try:
        assert "seq 1 of flow 'A'" in str(asyncio.run(main()))
    finally:
        gc.enable()
    assert rows() == [1]


@pytest.mark.parametrize("save", [orm.Session.add, orm.Session.merge], ids=["add", "merge"])
@pytest.mark.parametrize("form", ["object", "pickle"])
def test_application_may_save_the_changed_object_in_another_session(outage_after, sessions, rows, save, form):
    def application(row):
        with sessions.begin() as own:
            save(own, pickle.loads(row) if form == "pickle" else row)

    def pass_on(row):
        threads.submit(application, pickle.dumps(change(row)) if form == "pickle" else change(row)).result()

    with ThreadPoolExecutor() as threads:
        assert (outage_after(pass_on), rows()) == (None, [2])


def test_thread_may_write_the_change_with_a_statement(outage_after, sessions, rows):
    def save(row):
        with sessions.begin() as own:
            own.execute(sqlalchemy.update(Row).values(value=change(row).value))

    assert (outage_after(save), rows()) == (None, [2])


def test_thread_may_change_an_object_that_the_handler_has_expunged(outage_after):
    assert outage_after(change, lambda db, row: (db.flush(), db.expunge(row))) is None


def test_thread_may_change_an_object_that_the_commit_does_not_expire(outage_after, sessions):
    sessions.configure(expire_on_commit=False)
    assert outage_after(change) is None


def test_thread_may_change_an_object_of_another_session(outage_after, sessions):
    def change_other(_):
        with sessions.begin() as own:
            row = own.get(Row, 1)
        change(row)

    assert outage_after(change_other) is None


@pytest.mark.parametrize("has_failed", [False, True])
def test_change_by_the_application_or_after_a_failure_stops_nothing(url, name, sessions, has_failed):
    webhooks, left = inorder.Webhooks(url, name, secrets=SECRET, connect=sessions), []
    with sessions.begin() as own:
        own.add(Row(value=1))

    @webhooks.on("job.*")
    def handle(event, db):
        left.extend([contextvars.copy_context() if has_failed else contextvars.Context(), db.get(Row, 1)])
        assert not has_failed

    with pytest.raises(AssertionError) if has_failed else contextlib.nullcontext():
        webhooks.receive(*signed(1))
    left[0].run(change, left.pop())
    gc.collect()
    assert webhooks.outage is None
