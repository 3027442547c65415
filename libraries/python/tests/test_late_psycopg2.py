"""A late statement on a bare psycopg2 connection stops its handler, and the connection's cursors behave as before."""

import contextlib
import contextvars
import io
import threading
from concurrent.futures import ThreadPoolExecutor

import psycopg2.pool
import pytest
from psycopg2 import extras
from test_webhooks import SECRET, signed

import inorder


class OwnCursor(psycopg2.extensions.cursor):
    def fetchone(self):
        return {"value": super().fetchone()[0]}


@pytest.fixture(params=[psycopg2.pool.SimpleConnectionPool, psycopg2.pool.ThreadedConnectionPool])
def lend(request, url):
    """Makes a `connect` on a pool of one connection."""
    with contextlib.ExitStack() as stack:

        def lend(**options):
            pool = request.param(1, 1, url, **options)
            stack.callback(pool.closeall)

            @contextlib.contextmanager
            def connect():
                db = pool.getconn()
                try:
                    yield db
                finally:
                    pool.putconn(db)

            return connect

        yield lend


def insert(cursor, name, value=1):
    cursor.execute(f"INSERT INTO {name} VALUES ({value})")


def receive_and_then(webhooks, late):
    """Calls `late(db)` after the commit, in a thread that the handler has started."""
    handled = threading.Event()
    with ThreadPoolExecutor() as threads:
        webhooks.on("job.*")(lambda event, db: threads.submit(handled.wait).add_done_callback(lambda _: late(db)))
        try:
            webhooks.receive(*signed(1))
        finally:
            handled.set()


@pytest.mark.parametrize(
    "write",
    [
        lambda db, name: insert(db.cursor(), name),
        lambda db, name: insert(db.cursor(cursor_factory=extras.RealDictCursor), name),
        lambda db, name: db.cursor().executemany(f"INSERT INTO {name} VALUES (%s)", [[1]]),
        lambda db, name: db.cursor().copy_from(io.StringIO("1"), name),
        lambda db, name: extras.execute_values(db.cursor(), f"INSERT INTO {name} VALUES %s", [[1]]),
    ],
)
def test_late_write_on_a_pooled_connection_stops_the_handler(url, name, rows, lend, write):
    webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=lend())
    receive_and_then(webhooks, lambda db: (write(db, name), db.commit()))
    assert rows() == [] and "seq 1 of flow 'A'" in str(webhooks.outage)


@pytest.mark.parametrize(
    "options",
    [
        {"cursor_factory": extras.RealDictCursor},
        {"cursor_factory": OwnCursor},
        {"connection_factory": extras.RealDictConnection},
    ],
)
def test_cursors_keep_their_rows_and_refuse_a_late_write(url, name, rows, lend, options):
    connect, found = lend(**options), []

    def read(db):
        with db.cursor() as cursor:
            cursor.execute("SELECT 1 AS value")
            found.append(cursor.fetchone())

    webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=connect)
    receive_and_then(webhooks, lambda db: insert(db.cursor(), name))
    with connect() as db:
        read(db)
    assert found == [{"value": 1}] and "is stopped" in str(webhooks.outage)


def test_late_write_through_a_cursor_of_a_closed_connection_stops_the_handler(url, name, rows):
    webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=lambda: contextlib.closing(psycopg2.connect(url)))
    left = []
    webhooks.on("job.*")(lambda event, db: left.extend([contextvars.copy_context(), db.cursor()]))
    webhooks.receive(*signed(1))
    with pytest.raises(RuntimeError, match="await every task"):
        left[0].run(insert, left[1], name)
    assert "is stopped" in str(webhooks.outage)


def test_late_cursor_of_a_closed_connection_raises(url, name):
    webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=lambda: contextlib.closing(psycopg2.connect(url)))
    left = []
    webhooks.on("job.*")(lambda event, db: left.append(db))
    webhooks.receive(*signed(1))
    with pytest.raises(psycopg2.InterfaceError, match="closed"):
        left[0].cursor()


def test_handlers_thread_and_the_application_may_borrow_the_connection_later(url, name, rows, lend):
    connect = lend()

    def borrow(_):
        with connect() as own, own:
            insert(own.cursor(), name)

    webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=connect)
    receive_and_then(webhooks, borrow)
    with ThreadPoolExecutor() as threads:
        threads.submit(borrow, None).result()
    assert (rows(), webhooks.outage) == ([1, 1], None)
