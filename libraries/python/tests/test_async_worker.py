import asyncio
import contextlib
import threading

import asyncpg
import psycopg_pool
import pytest
from fastapi import FastAPI
from fastapi.testclient import TestClient
from sqlalchemy import text
from sqlalchemy.ext.asyncio import async_sessionmaker, create_async_engine

import inorder


def with_asyncpg(url):
    return url.replace(":", "+asyncpg:", 1)


def shop(name, sessions, running):
    """An application that stores and appends each order."""

    @contextlib.asynccontextmanager
    async def lifespan(app):
        async with running():
            yield
        await sessions.kw["bind"].dispose()

    app = FastAPI(lifespan=lifespan)

    @app.post("/orders/{number}")
    async def place(number: int):
        async with sessions.begin() as session:
            await session.execute(text(f"INSERT INTO {name} VALUES ({number})"))
            await inorder.append_async(session, name, f"job.{name}.a")

    return TestClient(app)


def test_fastapi_shares_its_pool_with_the_worker_in_each_lifespan(url, name, rows, eventually, warnings):
    sessions = async_sessionmaker(create_async_engine(with_asyncpg(url)))
    worker = inorder.AsyncWorker(with_asyncpg(url), name, connect=sessions, concurrency=2)

    @worker.on(f"job.{name}.a")
    async def bill(event, session):
        await session.execute(text(f"INSERT INTO {name} VALUES ({-event.seq})"))

    for last in (10, 20):
        with shop(name, sessions, lambda: worker) as client:
            for number in range(last - 9, last + 1):
                client.post(f"/orders/{number}").raise_for_status()
            eventually(lambda last=last: len(rows()) >= 2 * last)
    assert (rows(), warnings()) == ([*range(-20, 0), *range(1, 21)], [])


@pytest.mark.parametrize("pre_ping", [False, True])
def test_plain_worker_leaves_fastapis_pool_intact_and_names_async_worker(url, name, rows, eventually, caplog, pre_ping):
    sessions = async_sessionmaker(create_async_engine(with_asyncpg(url), pool_pre_ping=pre_ping))
    worker = inorder.Worker(url, name)

    async def bill(event):
        async with sessions.begin() as session:
            await session.execute(text("SELECT 1"))

    with pytest.raises(TypeError, match="AsyncWorker"):
        worker.on(f"job.{name}.a")(bill)
    worker.on(f"job.{name}.a")(lambda event: asyncio.run(bill(event)))

    @contextlib.asynccontextmanager
    async def running():
        with worker:
            yield

    with shop(name, sessions, running) as client:
        client.post("/orders/1").raise_for_status()
        # No event precedes the pool's ping. The retry gets a connection of its own, so only the log keeps the error.
        eventually(lambda: ("different loop" if pre_ping else "AsyncWorker") in caplog.text)
        for number in range(2, 21):
            client.post(f"/orders/{number}").raise_for_status()
    assert rows() == [*range(1, 21)]


def test_plain_workers_handler_can_use_an_engine_that_no_other_loop_uses(url, name, append, eventually):
    engine, worker, seen = create_async_engine(with_asyncpg(url)), inorder.Worker(url, name), []

    async def read(event):
        async with engine.connect() as connection:
            seen.append(await connection.scalar(text(f"SELECT {event.attempt}")))

    worker.on(f"job.{name}.a")(lambda event: asyncio.run(read(event)))
    append("a")
    append("a")
    with worker:
        assert eventually(lambda: len(seen) == 2 and seen) == [1, 1]


def test_plain_worker_names_async_worker_if_connect_is_asynchronous(url, name, eventually):
    worker = inorder.Worker(url, name, connect=async_sessionmaker(create_async_engine(with_asyncpg(url))))
    worker.on(f"job.{name}.a")(lambda event: None)
    with worker:
        assert "AsyncWorker" in str(eventually(lambda: worker.outage))


def run(worker, until):
    async def main():
        async with worker:
            return await asyncio.to_thread(until)

    return asyncio.run(main())


@pytest.mark.parametrize("library", ["asyncpg", "psycopg"])
def test_worker_borrows_from_the_applications_pool(url, name, append, rows, eventually, warnings, library):
    async def main():
        create = asyncpg.create_pool if library == "asyncpg" else psycopg_pool.AsyncConnectionPool
        async with create(url, min_size=1, max_size=1) as pool:
            worker = inorder.AsyncWorker(url, name, connect=pool.acquire if library == "asyncpg" else pool.connection)

            @worker.on(f"job.{name}.a")
            async def handle(event, db):
                async with db.transaction():
                    await db.execute(f"INSERT INTO {name} VALUES ({event.attempt})")
                await inorder.append_async(db, f"{name}-reply", "job.a")
                assert event.attempt == 2

            async with worker:
                return await asyncio.to_thread(eventually, rows)

    append("a")
    assert (asyncio.run(main()), warnings()) == ([2], [])


async def commits(event, db):
    await db.commit()


async def rolls_back(event, db):
    await db.rollback()


async def exits(event):
    raise SystemExit("a test")


async def awaits_a_cancelled_task(event):
    task = asyncio.create_task(asyncio.Event().wait())
    task.cancel()
    await task


@pytest.mark.parametrize(
    ("handler", "message"),
    [
        (commits, "Only Inorder may commit"),
        (rolls_back, "closed transaction"),
        (exits, "SystemExit: a test"),
        (awaits_a_cancelled_task, "CancelledError"),
    ],
)
def test_event_fails_unless_its_handler_finishes_in_the_transaction(url, name, append, fails_with, handler, message):
    worker = inorder.AsyncWorker(url, name, connect=async_sessionmaker(create_async_engine(with_asyncpg(url))))
    worker.on(f"job.{name}.a")(handler)
    append("a")
    assert run(worker, lambda: fails_with(message))


@pytest.mark.parametrize("driver", ["psycopg", "asyncpg"])
def test_failed_handlers_task_cannot_write_in_the_next_transaction(url, name, append, rows, eventually, driver):
    worker, retrying, kept = inorder.AsyncWorker(url.replace(":", f"+{driver}:", 1), name), asyncio.Event(), []

    @worker.on(f"job.{name}.a")
    async def handle(event, db):
        async def write(value):
            await retrying.wait()
            await db.execute(f"INSERT INTO {name} VALUES ({value})")

        if event.attempt == 1:
            kept.append(asyncio.create_task(asyncio.Event().wait()))  # such as a client's keepalive
            await asyncio.gather(write(1), db.execute("SELECT 1 / 0"))
        retrying.set()
        await write(2)
        assert not kept[0].done()

    append("a")
    assert run(worker, lambda: eventually(rows)) == [2]


@pytest.mark.parametrize("driver", ["psycopg", "asyncpg"])
def test_shutdown_cancels_a_hanging_handler_and_rolls_back(url, db, name, append, rows, eventually, warnings, driver):
    worker = inorder.AsyncWorker(url.replace(":", f"+{driver}:", 1), name, shutdown_timeout=0.1)
    written = threading.Event()

    @worker.on(f"job.{name}.a")
    async def handle(event, db):
        await db.execute(f"INSERT INTO {name} VALUES (1)")
        written.set()
        await db.execute("SELECT pg_sleep(3600)")

    append("a")
    assert run(worker, lambda: written.wait(120))
    eventually(lambda: not db.execute("SELECT 1 FROM pg_locks WHERE relation = %s::regclass", [name]).fetchall())
    assert (rows(), db.execute("SELECT seq FROM inbox.peek(%s)", [name]).fetchall()) == ([], [(1,)])
    assert "cancelled" in warnings()[0]


def test_cancelled_run_lets_the_running_transaction_commit(url, name, append, rows):
    worker = inorder.AsyncWorker(url, name)

    async def main():
        @worker.on(f"job.{name}.a")
        async def handle(event, db):
            running.cancel()
            await db.execute(f"INSERT INTO {name} SELECT 1 FROM pg_sleep(0.1)")

        running = asyncio.create_task(worker.run())
        await asyncio.wait([running])
        return running.cancelled(), len(asyncio.all_tasks())

    append("a")
    assert (asyncio.run(main()), rows()) == ((True, 1), [1])


def test_handler_that_catches_its_cancellation_does_not_commit(url, db, name, append):
    worker, started = inorder.AsyncWorker(url, name, shutdown_timeout=0.1), threading.Event()

    @worker.on(f"job.{name}.a")
    async def handle(event):
        started.set()
        with contextlib.suppress(BaseException):
            await asyncio.Event().wait()

    append("a")
    assert run(worker, lambda: started.wait(120))
    assert db.execute("SELECT seq FROM inbox.peek(%s)", [name]).fetchall() == [(1,)]


def test_plain_workers_handler_can_send_its_work_to_the_applications_loop(url, name, append, eventually):
    worker, seen = inorder.Worker(url, name), []

    async def main():
        async with asyncpg.create_pool(url, min_size=1, max_size=1) as pool:
            loop = asyncio.get_running_loop()

            @worker.on(f"job.{name}.a")
            def read(event):
                seen.append(asyncio.run_coroutine_threadsafe(pool.fetchval("SELECT 1"), loop).result())

            with worker:
                return await asyncio.to_thread(eventually, lambda: seen)

    append("a")
    assert asyncio.run(main()) == [1]


def test_plain_worker_fails_a_coroutine_that_a_function_returns_and_leaves_the_pool(url, name, append, fails_with):
    async def main():
        async with asyncpg.create_pool(url, min_size=1, max_size=1) as pool:
            worker = inorder.Worker(url, name)
            worker.on(f"job.{name}.a")(lambda event: pool.execute("SELECT 1"))
            with worker:
                assert await asyncio.to_thread(fails_with, "AsyncWorker")
            return await pool.fetchval("SELECT 2")

    append("a")
    assert asyncio.run(main()) == 2


def test_start_opens_one_connection_for_each_transaction_and_two_more(url, name, append, monkeypatch, eventually):
    worker, seen, opened = inorder.AsyncWorker(with_asyncpg(url), name, concurrency=40), [], []
    connect = asyncpg.connect
    monkeypatch.setattr(asyncpg, "connect", lambda *values, **options: opened.append(1) or connect(*values, **options))

    @worker.on(f"job.{name}.a")
    async def handle(event):
        seen.append(event.seq)

    append("a")
    assert run(worker, lambda: eventually(lambda: seen)) == [1]
    assert len(opened) <= 42


def test_handler_that_waits_for_the_pool_that_the_worker_has_used_up_fails(url, name, append, fails_with):
    async def main():
        async with asyncpg.create_pool(url, min_size=1, max_size=1) as pool:
            worker = inorder.AsyncWorker(url, name, connect=pool.acquire, time_limit=0.2)

            @worker.on(f"job.{name}.a")
            async def handle(event):
                await pool.fetchval("SELECT 1")

            async with worker:
                assert await asyncio.to_thread(fails_with, "time_limit of 0.2 s")
                assert worker.outage is None

    append("a")
    asyncio.run(main())
