"""The worker waits for the threads and tasks that a handler leaves with db, or with an object of its session."""

import asyncio
import contextlib
import gc
import threading
import weakref
from concurrent.futures import ThreadPoolExecutor

import anyio
import asyncpg
import psycopg
import psycopg2.pool
import psycopg_pool
import pytest
import sqlalchemy
from sqlalchemy import orm
from sqlalchemy.ext import asyncio as alchemy
from test_webhooks import SECRET, signed

import inorder
from inorder._references import refers_to


@pytest.fixture(params=["psycopg", "psycopg2"])
def webhooks(request, url, name):
    """Its pool has one connection, which a late write would share with the next borrower."""

    @contextlib.contextmanager
    def connect():
        db = pool.getconn()
        try:
            yield db
        finally:
            pool.putconn(db)

    is_old = request.param == "psycopg2"
    pool = psycopg2.pool.ThreadedConnectionPool(1, 1, url) if is_old else psycopg_pool.ConnectionPool(url, min_size=1, open=True)
    yield inorder.Webhooks(url, name, secrets=SECRET, connect=connect)
    pool.closeall() if is_old else pool.close()


@pytest.fixture(params=["thread", "executor"])
def start(request):
    with ThreadPoolExecutor() as threads:
        yield threads.submit if request.param == "executor" else lambda job, *args: threading.Thread(target=job, args=args).start()


def after_a_while():
    threading.Event().wait(0.2)  # It stands for a call that outlasts the handler.


def insert_later(db, name):
    after_a_while()
    db.cursor().execute(f"INSERT INTO {name} VALUES (1)")


def test_write_of_a_thread_that_is_left_running_commits_with_the_event(webhooks, start, name, rows):
    webhooks.on("job.*")(lambda event, db: start(insert_later, db, name) and None)
    webhooks.receive(*signed(1))
    assert (rows(), webhooks.outage) == ([1], None)


def test_write_of_a_failed_handlers_thread_stays_out_of_the_retry(webhooks, start, name, rows):
    attempts = []

    @webhooks.on("job.*")
    def handle(event, db):
        attempts.append(start(insert_later, db, name))
        assert len(attempts) > 1

    with pytest.raises(AssertionError):
        webhooks.receive(*signed(1))
    webhooks.receive(*signed(1))
    assert rows() == [1]


def test_thread_that_keeps_db_too_long_fails_the_event_and_one_without_db_does_not(webhooks, start, monkeypatch):
    monkeypatch.setattr("inorder._threads.TIMEOUT", 0.1)
    end = threading.Event()
    webhooks.on("job.*")(lambda event, db: start(lambda _: end.wait(), db if event.seq == 2 else None) and None)
    try:
        assert webhooks.receive(*signed(1))
        with pytest.raises(RuntimeError, match="left a thread running with db"):
            webhooks.receive(*signed(2))
    finally:
        end.set()


def test_error_of_a_job_that_is_left_running_fails_the_event(webhooks):
    with ThreadPoolExecutor() as threads:
        webhooks.on("job.*")(lambda event, db: threads.submit(lambda _: after_a_while() or 1 / 0, db) and None)
        with pytest.raises(RuntimeError, match="has not waited for raised ZeroDivisionError"):
            webhooks.receive(*signed(1))


@pytest.mark.parametrize("is_joined", [False, True])
def test_error_of_a_thread_fails_the_event_only_if_it_has_db(webhooks, monkeypatch, is_joined):
    reported = []
    monkeypatch.setattr(threading, "excepthook", reported.append)

    @webhooks.on("job.*")
    def handle(event, db):
        thread = threading.Thread(target=lambda _: after_a_while() or 1 / 0, args=[db if event.seq == 2 else None])
        thread.start()
        if is_joined or event.seq == 1:
            thread.join()

    assert webhooks.receive(*signed(1))
    with pytest.raises(RuntimeError, match="started with db raised ZeroDivisionError"):
        webhooks.receive(*signed(2))
    assert [each.exc_type for each in reported] == [ZeroDivisionError] * 2


def test_write_of_a_thread_on_another_connection_gets_a_warning(webhooks, start, url, name, rows, eventually, warnings):
    def insert():
        with psycopg.connect(url) as other:
            insert_later(other, name)

    webhooks.on("job.*")(lambda event: start(insert) and None)
    webhooks.receive(*signed(1))
    eventually(rows)
    [warning] = warnings()
    assert "psycopg on another connection" in warning and webhooks.outage is None


def test_applications_job_on_a_thread_that_a_handler_has_started_gets_no_warning(webhooks, db, name, rows, warnings):
    with ThreadPoolExecutor(1) as threads:
        webhooks.on("job.*")(lambda event: threads.submit(int).result())
        webhooks.receive(*signed(1))
        threads.submit(insert_later, db, name).result()
    assert (rows(), warnings()) == ([1], [])


@pytest.mark.parametrize("runner", ["task", "executor"])
def test_late_change_to_an_orm_object_commits_with_the_event(url, name, rows, runner):
    class Row:
        pass

    table = sqlalchemy.Table(name, sqlalchemy.MetaData(), sqlalchemy.Column("value", sqlalchemy.Integer, primary_key=True))
    orm.registry().map_imperatively(Row, table)
    tasks = []

    async def change_later(row):
        await asyncio.to_thread(after_a_while)
        row.value = 2

    def start(row):
        if runner == "task":
            return asyncio.create_task(change_later(row))
        return asyncio.get_running_loop().run_in_executor(None, lambda: after_a_while() or setattr(row, "value", 2))

    async def main():
        engine = alchemy.create_async_engine(url.replace(":", "+asyncpg:", 1))
        webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=alchemy.async_sessionmaker(engine))

        @webhooks.on("job.*")
        async def handle(event, db):
            db.add(row := Row())
            row.value = 1
            tasks.append(start(row))

        await webhooks.receive_async(*signed(1))
        await engine.dispose()

    asyncio.run(main())
    assert rows() == [2]


def test_error_that_a_done_callback_retrieves_does_not_fail_the_event(webhooks):
    async def fail():
        raise ValueError

    @webhooks.on("job.*")
    async def handle(event):
        asyncio.create_task(fail()).add_done_callback(asyncio.Task.exception)
        await asyncio.sleep(0)

    assert webhooks.receive(*signed(1))


def test_applications_job_on_a_thread_of_anyio_gets_no_warning(url, db, name, rows, warnings):
    async def main():
        async with psycopg_pool.AsyncConnectionPool(url, min_size=1, open=False) as pool:
            webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=pool.connection)
            webhooks.on("job.*")(lambda event: anyio.to_thread.run_sync(int))
            await webhooks.receive_async(*signed(1))
        await anyio.to_thread.run_sync(insert_later, db, name)

    asyncio.run(main())
    assert (rows(), warnings()) == ([1], [])


def test_data_of_a_finished_job_is_freed_while_the_handler_runs(webhooks):
    @webhooks.on("job.*")
    def handle(event):
        with ThreadPoolExecutor() as threads:
            data = weakref.ref(threads.submit(lambda it: it, set()).result())
        assert data() is None

    assert webhooks.receive(*signed(1))


def test_future_of_a_refused_handler_is_freed(webhooks, url):
    futures, loop = weakref.WeakSet(), asyncio.new_event_loop()
    pool = asyncpg.create_pool(url, loop=loop)

    @webhooks.on("job.*")
    async def handle(event):
        with ThreadPoolExecutor() as threads:
            future = threads.submit(int)
        futures.add(future)
        await pool.acquire()

    with contextlib.closing(loop), pytest.raises(RuntimeError, match="runs on a loop of its own"):
        webhooks.receive(*signed(1))
    gc.collect()
    assert not futures


def test_write_of_a_thread_of_a_thread_commits_with_the_event(webhooks, start, name, rows):
    webhooks.on("job.*")(lambda event, db: start(start, insert_later, db, name) and None)
    webhooks.receive(*signed(1))
    assert rows() == [1]


@pytest.mark.parametrize("look", ["result", "exception"])
def test_error_of_a_finished_job_fails_the_event_unless_the_handler_has_looked(webhooks, look):
    @webhooks.on("job.*")
    def handle(event, db):
        with ThreadPoolExecutor() as threads:
            future = threads.submit(lambda _: 1 / 0, db if event.seq > 1 else None)
        with contextlib.suppress(ZeroDivisionError):
            event.seq == 2 and getattr(future, look)()

    assert webhooks.receive(*signed(1)) and webhooks.receive(*signed(2))
    with pytest.raises(RuntimeError, match="has not waited for raised ZeroDivisionError"):
        webhooks.receive(*signed(3))


def test_thread_that_has_only_the_pool_of_db_does_not_fail_the_event(url, name, start, monkeypatch):
    monkeypatch.setattr("inorder._threads.TIMEOUT", 0)

    async def main():
        async with asyncpg.create_pool(url, min_size=1) as pool:
            webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=pool.acquire)

            @webhooks.on("job.*")
            async def handle(event):
                start(lambda _: after_a_while(), pool)

            assert await webhooks.receive_async(*signed(1))

    asyncio.run(main())


def test_thread_that_has_only_the_worker_or_a_scoped_session_has_no_db(url, name, append, eventually):
    engine = sqlalchemy.create_engine(url.replace(":", "+psycopg:", 1))
    scoped, found = orm.scoped_session(orm.sessionmaker(engine)), []
    worker = inorder.Worker(url, name, connect=scoped)
    worker.on(f"job.{name}.a")(lambda event, db: found.append(refers_to([worker, scoped], scoped(), on_other_thread=True)))
    append("a")
    with worker:
        assert eventually(lambda: found) == [False]
    engine.dispose()


@pytest.mark.parametrize("is_awaited", [False, True])
def test_early_error_of_run_in_executor_fails_the_event_unless_it_is_caught(url, name, is_awaited):
    webhooks = inorder.Webhooks(url, name, secrets=SECRET)

    @webhooks.on("job.*")
    async def handle(event, db):
        job = asyncio.get_running_loop().run_in_executor(None, lambda _: 1 / 0, db)
        with contextlib.suppress(ZeroDivisionError):
            await (job if is_awaited else asyncio.wait([job]))

    with contextlib.nullcontext() if is_awaited else pytest.raises(RuntimeError, match="raised ZeroDivisionError"):
        assert webhooks.receive(*signed(1))


def test_log_names_the_event_whose_thread_writes_late(url, name, start, rows, eventually, caplog):
    webhooks, handled, shared, refused = inorder.Webhooks(url, name, secrets=SECRET), threading.Event(), {}, []
    find = type("Registry", (), {"shared": shared})  # Like a global variable, a class hides db from the worker.

    def write():
        handled.wait()
        try:
            insert_later(find.shared["db"], name)
        except RuntimeError as error:
            refused.append(error)

    @webhooks.on("job.*")
    def handle(event, db):
        shared["db"] = db
        start(write)

    try:
        for seq in (1, 2, 3):
            webhooks.receive(*signed(seq))
    finally:
        handled.set()
    eventually(lambda: len(refused) == 3)
    assert all(f"seq {seq} of flow 'A'" in caplog.text for seq in (1, 2, 3))


@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
def test_dropped_coroutine_that_has_a_scoped_session_fails_the_event(url, name):
    engine = sqlalchemy.create_engine(url.replace(":", "+psycopg:", 1))
    scoped = orm.scoped_session(orm.sessionmaker(engine))
    webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=scoped)

    async def save(sessions):
        sessions.flush()

    @webhooks.on("job.*")
    async def handle(event):
        save(scoped)

    with pytest.raises(RuntimeError, match="without await"):
        webhooks.receive(*signed(1))
    engine.dispose()
