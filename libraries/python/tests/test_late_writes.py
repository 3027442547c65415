"""A use of db after its handler has returned stops that handler, and the use of another loan does not."""

import asyncio
import contextlib
import contextvars
import queue
import sqlite3
import threading
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from itertools import product
from unittest import mock

import asyncpg
import psycopg
import psycopg2
import psycopg_pool
import pytest
import sqlalchemy
from fastapi import BackgroundTasks, FastAPI
from fastapi.testclient import TestClient
from sqlalchemy import orm
from sqlalchemy.ext import asyncio as alchemy
from test_drivers import done
from test_webhooks import SECRET, signed

import inorder

ONE = {"pool_size": 1, "max_overflow": 0}  # Every borrower gets the same connection.
POOLS = [
    *("psycopg pool", "asyncpg pool", "Session psycopg", "Session asyncpg", "Connection psycopg", "Connection asyncpg"),
]
ASYNCHRONOUS = ["psycopg own", "asyncpg own", "psycopg closed", "asyncpg closed", *POOLS]
PRIVATE = ["psycopg own", "psycopg closed", "Session psycopg", "Session psycopg2", "Connection psycopg"]
current = contextvars.ContextVar("db")  # The worker would wait for a task that refers to db.


def insert(db, name, value=1):
    sql = f"INSERT INTO {name} VALUES ({value})"
    return db.execute(sqlalchemy.text(sql) if hasattr(db, "scalars") else sql)


def failure(name):
    return f"The handler of job.{name}.a is stopped, because it used db after it had returned for seq 1 of flow {name!r}"


async def async_connect(library, url, stack):
    @contextlib.asynccontextmanager
    async def closed(connect):
        db = await connect(url)
        try:
            yield db
        finally:
            await done(getattr(db, "terminate", db.close)())

    @contextlib.asynccontextmanager
    async def by_hand():
        db = await idle.get()
        yield db
        idle.put_nowait(db)

    match library.split():
        case [driver, "closed"]:
            return partial(closed, asyncpg.connect if driver == "asyncpg" else psycopg.AsyncConnection.connect)
        case ["psycopg", "pool"]:
            pool = psycopg_pool.AsyncConnectionPool(url, min_size=1, open=False)
            return (await stack.enter_async_context(pool)).connection
        case ["asyncpg", "pool"]:
            return (await stack.enter_async_context(asyncpg.create_pool(url, min_size=1, max_size=1))).acquire
        case ["psycopg", "queue"]:
            idle = asyncio.Queue()
            idle.put_nowait(await stack.enter_async_context(await psycopg.AsyncConnection.connect(url)))
            return by_hand
        case ["Session" | "Connection" as kind, driver]:
            engine = alchemy.create_async_engine(url.replace(":", f"+{driver}:", 1), **ONE)
            stack.push_async_callback(engine.dispose)
            return alchemy.async_sessionmaker(engine) if kind == "Session" else engine.connect


@pytest.fixture
def on_async_worker(url, name, library):
    """Runs `scenario(worker, connect)`."""

    async def main(scenario):
        async with contextlib.AsyncExitStack() as stack:
            connect = await async_connect(library, url, stack)
            own = url.replace(":", "+asyncpg:", 1) if library == "asyncpg own" else url
            await scenario(inorder.AsyncWorker(own, name, connect=connect), connect)

    return lambda scenario: asyncio.run(main(scenario))


@pytest.fixture
def connect(url, library):
    with contextlib.ExitStack() as stack:
        match library.split():
            case [driver, "closed"]:
                yield lambda: contextlib.closing((psycopg if driver == "psycopg" else psycopg2).connect(url))
            case ["psycopg", "pool"]:
                yield stack.enter_context(psycopg_pool.ConnectionPool(url, min_size=1, open=False)).connection
            case ["Session" | "Connection" as kind, driver]:
                engine = sqlalchemy.create_engine(url.replace(":", f"+{driver}:", 1), **ONE)
                stack.callback(engine.dispose)
                yield orm.sessionmaker(engine) if kind == "Session" else engine.connect
            case _:
                yield None


@pytest.mark.parametrize("library", ASYNCHRONOUS)
@pytest.mark.parametrize("use", [insert, lambda db, name: inorder.append_async(db, name, "job.a")], ids=["row", "event"])
@pytest.mark.parametrize("when", ["before the commit", "after the commit"])
def test_late_write_of_a_task_stops_the_handler(on_async_worker, name, append, rows, eventually, fails_with, use, when):
    tasks, handled = [], asyncio.Event()

    async def later():
        if when == "after the commit":
            await handled.wait()
        with contextlib.suppress(Exception):
            await use(current.get(), name)

    @on_async_worker
    async def _(worker, connect):
        @worker.on(f"job.{name}.a")
        async def handle(event, db):
            current.set(db)
            await insert(db, name, 0)
            tasks.append(asyncio.create_task(later()))

        append("a")
        async with worker:
            await asyncio.to_thread(eventually, rows)
            handled.set()
            await tasks[0]
            assert failure(name) in str(worker.outage)
            append("a")
            await asyncio.to_thread(fails_with, failure(name))

    assert (rows(), len(tasks)) == ([0], 1)


@pytest.mark.parametrize(("library", "has_context"), [*product(PRIVATE, (False, True)), ("psycopg pool", True)])
def test_late_write_of_a_thread_stops_the_handler(url, name, connect, rows, has_context):
    webhooks, left = inorder.Webhooks(url, name, secrets=SECRET, connect=connect), []

    @webhooks.on("job.*")
    def handle(event, db):
        left.append(partial(contextvars.copy_context().run, insert, db) if has_context else partial(insert, db))

    assert (webhooks.receive(*signed(1)), webhooks.outage) == (True, None)
    with ThreadPoolExecutor() as threads:
        assert "await every task" in str(threads.submit(left[0], name).exception())
    with pytest.raises(RuntimeError, match="job.a is stopped.* seq 1 of flow 'A'") as error:
        webhooks.receive(*signed(2))
    assert (str(webhooks.outage), rows(), len(left)) == (str(error.value), [], 1)


@pytest.mark.parametrize("library", ["sqlite", "psycopg2 closed"])
def test_late_use_of_a_connection_written_in_c_stops_the_handler(url, name, tmp_path, connect, library):
    webhooks, left = inorder.Webhooks(url if connect else tmp_path / "db", name, secrets=SECRET, connect=connect), []
    webhooks.on("job.*")(lambda event, db: left.append(db))
    webhooks.receive(*signed(1))
    with ThreadPoolExecutor() as threads:
        threads.submit(lambda: inorder.append(left[0], name, "job.a") if connect else insert(left[0], name))
    assert "is stopped" in str(webhooks.outage)


def test_stop_spares_other_handlers_and_lasts_until_the_restart(url, db, name, append, rows, eventually, fails_with, warnings):
    worker, left = inorder.Worker(url, name), []

    @worker.on(f"job.{name}.a", f"job.{name}.b")
    def handle(event, db):
        left.append(db)
        insert(db, name, event.seq)

    worker.on(f"job.{name}.c")(lambda event, db: insert(db, name, 9))
    append("a")
    with worker:
        eventually(rows)
        with contextlib.suppress(Exception):
            insert(left[0], name, 7)
        assert failure(name) in str(worker.outage)
        append("b")
        fails_with(failure(name))
        with db.transaction():
            inorder.append(db, f"{name}-other", f"job.{name}.c")
        assert eventually(lambda: rows()[1:]) == [9]
    assert (failure(name) in str(worker.outage), warnings()) == (True, [])
    with worker:
        eventually(lambda: rows() == [1, 2, 9])
    assert worker.outage is None


@pytest.mark.parametrize("library", [*POOLS, "psycopg queue"])
def test_background_task_may_borrow_the_handlers_connection(on_async_worker, name, append, rows, eventually, caplog):
    tasks = []

    async def background():
        async with current.get()() as own, own.begin() if hasattr(own, "scalars") else own.transaction():
            await asyncio.gather(insert(own, name))
            await inorder.append_async(own, name, "job.a")

    @on_async_worker
    async def _(worker, connect):
        @worker.on(f"job.{name}.a", external=True)
        async def handle(event):
            current.set(connect)
            tasks.append(asyncio.create_task(background()))

        append("a")
        async with worker:
            await (await asyncio.to_thread(eventually, lambda: tasks))[0]
        assert worker.outage is None

    assert rows() == [1] and "ERROR" not in caplog.text


@pytest.mark.parametrize("library", ["psycopg pool"])
def test_late_write_into_the_transaction_of_another_borrower_stops_the_handler(url, name, connect, rows):
    webhooks, left = inorder.Webhooks(url, name, secrets=SECRET, connect=connect), []
    webhooks.on("job.*")(lambda event, db: left.append(partial(contextvars.copy_context().run, insert, db)))
    webhooks.receive(*signed(1))
    with connect(), contextlib.suppress(RuntimeError):
        left[0](name)
    assert "is stopped" in str(webhooks.outage)


@pytest.mark.parametrize("library", ASYNCHRONOUS)
def test_clean_up_after_a_failed_handler_is_refused_without_a_stop(on_async_worker, name, append, rows, eventually):
    tasks = []

    async def clean_up():
        await insert(current.get(), name, 7)
        await done(getattr(current.get(), "commit", int)())

    async def heartbeat():
        try:
            await asyncio.Event().wait()
        finally:
            await clean_up()

    @on_async_worker
    async def _(worker, connect):
        @worker.on(f"job.{name}.a")
        async def handle(event, db):
            if not tasks:
                current.set(db)
                tasks.append(asyncio.create_task(heartbeat()))
                await insert(db, name, 7)
                raise ValueError
            tasks[0].cancel()
            await asyncio.gather(tasks[0], return_exceptions=True)
            await insert(db, name)

        append("a")
        async with worker:
            await asyncio.to_thread(eventually, lambda: rows() or worker.outage)
        assert (worker.outage, rows()) == (None, [1])


@pytest.mark.parametrize("has_reset", [False, True])
def test_pool_and_application_may_use_the_connection_on_other_threads(url, name, rows, has_reset):
    def reset(db):
        db.execute("RESET ALL")
        db.commit()

    def request():
        pool.check()
        with pool.connection() as db:
            threads.submit(insert, db, name).result()

    pool = psycopg_pool.ConnectionPool(url, min_size=1, open=False, reset=reset if has_reset else None)
    with pool, ThreadPoolExecutor() as threads:
        webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=pool.connection)
        webhooks.on("job.*")(lambda event, db: insert(db, name, 0))
        for seq in (1, 2):
            threads.submit(webhooks.receive, *signed(seq)).result()
            threads.submit(request).result()
    assert (webhooks.outage, rows()) == (None, [0, 0, 1, 1])


def test_background_task_may_pass_on_another_webhook(url, name):
    webhooks, contexts = inorder.Webhooks(url, name, secrets=SECRET), []
    webhooks.on("job.*")(lambda event: contexts.append(contextvars.copy_context()))
    webhooks.receive(*signed(1))
    assert (contexts[0].run(webhooks.receive, *signed(2)), webhooks.outage) == (True, None)


@pytest.mark.parametrize("library", ["Session psycopg"])
def test_fastapis_background_task_may_use_the_requests_session(url, name, connect, rows):
    session, app = connect(), FastAPI()
    webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=lambda: contextlib.nullcontext(session))
    webhooks.on("job.*")(lambda event, db: insert(db, name, 0))

    async def background():
        insert(session, name)
        session.commit()

    @app.post("/hooks")
    def hooks(tasks: BackgroundTasks):
        webhooks.receive(*signed(1))
        tasks.add_task(background)

    TestClient(app).post("/hooks")
    assert (webhooks.outage, rows()) == (None, [0, 1])


def test_outage_can_be_assigned_and_patched(url, name):
    worker, error = inorder.Worker(url, name), OSError()
    with mock.patch.object(worker, "outage", error):
        assert worker.outage is error
    assert worker.outage is None
    worker.outage = error
    assert worker.outage is error


def test_late_write_through_a_cursor_of_sqlite_raises(name, tmp_path):
    webhooks, cursors = inorder.Webhooks(tmp_path / "db", name, secrets=SECRET), []
    webhooks.on("job.*")(lambda event, db: cursors.append(db.execute(f"CREATE TABLE {name} (value)")))
    webhooks.receive(*signed(1))
    with pytest.raises(sqlite3.ProgrammingError, match="closed"):
        insert(cursors[0], name)


@pytest.mark.parametrize("library", ["asyncpg pool"])
def test_late_write_through_a_statement_or_cursor_of_an_asyncpg_pool_raises(on_async_worker, url, name, rows):
    sql, uses = f"INSERT INTO {name} VALUES (1) RETURNING 1", []

    @on_async_worker
    async def _(worker, connect):
        webhooks = inorder.Webhooks(url, name, secrets=SECRET, connect=connect)

        @webhooks.on("job.*")
        async def handle(event, db):
            uses.extend([(await db.prepare(sql)).fetch, (await db.cursor(sql)).fetchrow])

        await webhooks.receive_async(*signed(1))
        for use in uses:
            with pytest.raises(asyncpg.InterfaceError, match="released"):
                await use()

    assert (rows(), len(uses)) == ([], 2)


def test_log_names_each_event_with_a_late_write_once(url, name, rows, caplog):
    webhooks, left = inorder.Webhooks(url, name, secrets=SECRET), []
    webhooks.on("job.*")(lambda event, db: left.append(partial(contextvars.copy_context().run, insert, db, name)))
    webhooks.receive(*signed(1))
    webhooks.receive(*signed(2))
    for write in left * 2:
        with pytest.raises(RuntimeError, match="await every task"):
            write()
    errors = [each.getMessage() for each in caplog.records if each.levelname == "ERROR"]
    assert len(errors) == 2 and "seq 1 of flow 'A'" in errors[0] and "seq 2 of flow 'A'" in errors[1]


@pytest.mark.parametrize("library", [*PRIVATE, "psycopg pool"])
def test_late_write_of_a_done_callback_stops_the_handler(url, name, connect, rows):
    webhooks, handled = inorder.Webhooks(url, name, secrets=SECRET, connect=connect), threading.Event()
    with ThreadPoolExecutor() as threads:
        webhooks.on("job.*")(lambda event, db: threads.submit(handled.wait).add_done_callback(lambda _: insert(db, name)))
        try:
            webhooks.receive(*signed(1))
        finally:
            handled.set()
    assert rows() == [] and "seq 1 of flow 'A'" in str(webhooks.outage)


@pytest.mark.parametrize("library", ["psycopg own", "psycopg pool"])
def test_thread_that_a_handler_has_started_may_serve_later_handlers_and_borrow(url, name, connect, rows):
    webhooks, jobs, threads = inorder.Webhooks(url, name, secrets=SECRET, connect=connect), queue.Queue(), []

    def serve():
        for job in iter(jobs.get, None):
            with contextlib.suppress(RuntimeError):
                job()
            del job
            jobs.task_done()

    def borrow():
        with connect() if connect else psycopg.connect(url) as db:
            insert(db, name, 3)

    @webhooks.on("job.*")
    def handle(event, db):
        if not threads:
            threads.append(threading.Thread(target=serve))
            threads[0].start()
        jobs.put(partial(insert, db, name, event.seq))
        jobs.join()

    try:
        webhooks.receive(*signed(1))
        webhooks.receive(*signed(2))
        jobs.put(borrow)
    finally:
        jobs.put(None)
        threads[0].join()
    assert (rows(), webhooks.outage) == ([1, 2, 3], None)
