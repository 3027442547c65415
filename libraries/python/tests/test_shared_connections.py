"""The application may use the connections and sessions that it shares with handlers, and that stops no handler."""

import contextlib
import contextvars
from concurrent.futures import ThreadPoolExecutor

import psycopg
import psycopg_pool
import pytest
import sqlalchemy
from sqlalchemy import orm
from test_late_writes import insert
from test_webhooks import SECRET, signed

import inorder


def test_thread_may_read_on_one_shared_connection_while_the_package_has_it(url, name, rows):
    class Cursor(psycopg.Cursor):
        def execute(self, sql, *values, **options):
            if "inorder_guard" in sql:
                threads.submit(shared.execute, "SELECT now()").result()
            return super().execute(sql, *values, **options)

    with psycopg.connect(url, autocommit=True, cursor_factory=Cursor) as shared, ThreadPoolExecutor() as threads:
        webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=lambda: contextlib.nullcontext(shared))
        webhooks.on("job.*")(lambda event, db: insert(db, name, event.seq))
        for seq in (1, 2):
            webhooks.receive(*signed(seq))
    assert (webhooks.outage, rows()) == (None, [1, 2])


class PingingPool(psycopg_pool.ConnectionPool):
    @staticmethod
    def check_connection(db):
        with db.transaction():
            db.execute("SELECT 1")


def read_after_the_return(pool):
    """A streaming response does this with the connection of a dependency that has ended."""
    with pool.connection() as db:
        pass
    db.execute("SELECT now()")
    db.rollback()


@pytest.mark.parametrize("use", [PingingPool.check, read_after_the_return])
def test_applications_use_of_an_idle_pool_connection_stops_no_handler(url, name, use):
    with PingingPool(url, min_size=1, open=False) as pool, ThreadPoolExecutor() as threads:
        webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=pool.connection)
        webhooks.on("job.*")(lambda event: None)
        webhooks.receive(*signed(1))
        threads.submit(use, pool).result()
    assert webhooks.outage is None


def test_background_job_may_get_the_scoped_session_of_the_handlers_thread(url, name, rows):
    engine, jobs = sqlalchemy.create_engine(url.replace(":", "+psycopg:", 1), poolclass=sqlalchemy.NullPool), []
    sessions = orm.scoped_session(orm.sessionmaker(engine))
    webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=sessions)

    def background():
        insert(sessions, name)
        sessions.commit()

    with ThreadPoolExecutor(1) as thread:
        webhooks.on("job.*")(lambda event: jobs.append(thread.submit(contextvars.copy_context().run, background)))
        thread.submit(webhooks.receive, *signed(1)).result()
        jobs[0].result()
    assert (webhooks.outage, rows()) == (None, [1])
