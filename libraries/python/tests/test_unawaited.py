"""A write that lacks its await is never lost without a word."""

import asyncio
import contextlib
import gc
import inspect
import subprocess
import sys
from unittest import mock

import asyncpg
import psycopg
import psycopg_pool
import pytest
from fastapi import FastAPI, Request
from fastapi.testclient import TestClient
from sqlalchemy import text
from sqlalchemy.ext import asyncio as alchemy
from test_drivers import begin, engine
from test_webhooks import SECRET, signed

import inorder

pytestmark = pytest.mark.filterwarnings("ignore:coroutine .* was never awaited", "ignore:The garbage collector")

LIBRARIES = [
    *("psycopg async", "asyncpg", "asyncpg pool", "AsyncSession psycopg", "AsyncSession asyncpg"),
    *("AsyncConnection psycopg", "AsyncConnection asyncpg"),
]


@pytest.fixture(autouse=True)
def collect_garbage():
    """What a test has dropped would otherwise be logged during a later one."""
    yield
    gc.collect()


def execute(db, sql):
    return db.execute(text(sql) if hasattr(db, "run_sync") else sql)


def block(db):
    return db.begin() if hasattr(db, "run_sync") else db.transaction()


@pytest.fixture(params=LIBRARIES)
def with_db(request, url):
    """Runs a scenario on a connection or session that is outside a transaction."""

    async def main(scenario):
        async with contextlib.AsyncExitStack() as stack:
            transaction = await begin(request.param, url, stack)
            await transaction.end("rollback")
            await scenario(transaction.db)

    return lambda scenario: asyncio.run(main(scenario))


@contextlib.asynccontextmanager
async def manual(db):
    """Does what `block` does, with the library's methods or with statements."""
    if not hasattr(db, "commit"):
        await db.execute("BEGIN")
    try:
        yield
        await (db.commit() if hasattr(db, "commit") else db.execute("COMMIT"))
    except Exception:
        await (db.rollback() if hasattr(db, "commit") else db.execute("ROLLBACK"))
        raise


@pytest.fixture
def kinds(db, name):
    return lambda: [event.kind for event in inorder.read_events(db, name)]


@pytest.mark.parametrize("transaction", [block, manual])
@pytest.mark.parametrize("keep", [id, lambda each: each, asyncio.ensure_future], ids=["discarded", "kept", "task"])
@pytest.mark.parametrize("has_row", [False, True])
def test_unawaited_append_fails_only_its_own_commit(with_db, name, rows, kinds, transaction, keep, has_row):
    @with_db
    async def _(db):
        with pytest.raises(Exception, match="await append_async"):
            async with transaction(db):
                if has_row:
                    await execute(db, f"INSERT INTO {name} VALUES (1)")
                kept = keep(inorder.append_async(db, name, "job.a"))
        async with transaction(db):
            await execute(db, f"INSERT INTO {name} VALUES (2)")
            if inspect.isawaitable(kept):
                with pytest.raises(RuntimeError, match="await append_async"):
                    await kept
            await inorder.append_async(db, name, "job.b")

    assert (rows(), kinds()) == ([2], ["job.b"])


@pytest.mark.parametrize("transaction", [block, manual])
@pytest.mark.parametrize(("has_started", "commits"), [(False, False), (True, False), (True, True)])
def test_appends_task_ends_with_its_transaction(with_db, name, rows, kinds, transaction, has_started, commits):
    @with_db
    async def _(db):
        with contextlib.suppress(ZeroDivisionError):
            async with transaction(db):
                await execute(db, f"INSERT INTO {name} VALUES (1)")
                task = asyncio.create_task(inorder.append_async(db, name, "job.a"))
                if has_started:
                    await asyncio.sleep(0)
                1 / commits
        async with transaction(db):
            await asyncio.gather(task, return_exceptions=True)
            await execute(db, f"INSERT INTO {name} VALUES (2)")

    assert (rows(), kinds()) == (([1, 2], ["job.a"]) if commits else ([2], []))


@pytest.mark.parametrize("steps", [1, 3])
def test_rollback_of_a_savepoint_undoes_only_the_append_that_is_running(with_db, name, rows, kinds, steps):
    async def fail():
        for _ in range(steps):
            await asyncio.sleep(0)
        raise ValueError

    @with_db
    async def _(db):
        async with block(db):
            await insert(db, name)
            with pytest.raises(ValueError):
                async with db.begin_nested() if hasattr(db, "run_sync") else db.transaction():
                    await insert(db, name)
                    task = asyncio.create_task(inorder.append_async(db, name, "job.a"))
                    await asyncio.gather(task, fail())
            await asyncio.wait([task])

    assert (rows(), kinds()) == ([1], [])


@pytest.mark.parametrize("transaction", [block, manual])
def test_caught_timeout_of_an_append_fails_the_commit(with_db, db, name, rows, eventually, transaction):
    waiters = "SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))"

    async def scenario(other):
        with pytest.raises(Exception, match=r"An append was cancelled|invalid transaction is rolled back"):
            async with transaction(other):
                await insert(other, name)
                task = asyncio.create_task(inorder.append_async(other, name, "job.b"))
                await asyncio.to_thread(eventually, lambda: db.execute(waiters).rowcount)
                with pytest.raises(TimeoutError):
                    await asyncio.wait_for(task, 0)

    with db.transaction():
        inorder.append(db, name, "job.a")
        with_db(scenario)
    assert rows() == []


async def cancel_before_its_statement(db, name):
    """The append waits behind another, so its cancellation aborts nothing."""
    first, second = (asyncio.create_task(inorder.append_async(db, name, kind)) for kind in ("job.a", "job.b"))
    await asyncio.sleep(0)
    second.cancel()
    await asyncio.gather(first, second, return_exceptions=True)


@pytest.mark.parametrize("rolled_back", [None, "around", "after"])
def test_cancelled_append_fails_the_commit_unless_its_savepoint_rolls_back(url, name, rows, kinds, rolled_back):
    async def main():
        async with await psycopg.AsyncConnection.connect(url) as db, db.transaction():
            await insert(db, name)
            if rolled_back != "around":
                await cancel_before_its_statement(db, name)
            if rolled_back:
                async with db.transaction(force_rollback=True):
                    if rolled_back == "around":
                        await cancel_before_its_statement(db, name)

    with contextlib.nullcontext() if rolled_back == "around" else pytest.raises(Exception, match="was cancelled"):
        asyncio.run(main())
    assert (rows(), kinds()) == ([1] * (rolled_back == "around"), [])


@pytest.mark.parametrize("steps", range(1, 12))
def test_row_never_commits_without_an_append_that_was_cancelled(with_db, name, rows, kinds, steps):
    @with_db
    async def _(db):
        with contextlib.suppress(Exception):
            async with block(db):
                await insert(db, name)
                task = asyncio.create_task(inorder.append_async(db, name, "job.a"))
                for _ in range(steps):
                    await asyncio.sleep(0)
                task.cancel()
                await asyncio.wait([task])

    assert (rows(), kinds()) in (([], []), ([1], ["job.a"]))


@pytest.mark.parametrize("is_noticed", [False, True])
def test_failed_task_fails_the_commit_unless_its_error_was_retrieved(with_db, name, rows, is_noticed):
    @with_db
    async def _(db):
        with contextlib.nullcontext() if is_noticed else pytest.raises(Exception, match="await append_async"):
            async with block(db):
                await execute(db, f"INSERT INTO {name} VALUES (1)")
                task = asyncio.create_task(inorder.append_async(db, name, "job.a", expected_seq=9, savepoint=True))
                await asyncio.wait([task])
                assert not is_noticed or task.exception()

    assert rows() == [1] * is_noticed


def test_first_append_of_a_process_fails_the_block_that_is_already_open(url, name):
    program = f"""if True:
        import asyncio, psycopg, inorder
        async def main():
            async with await psycopg.AsyncConnection.connect({url!r}, autocommit=True) as db, db.transaction():
                inorder.append_async(db, {name!r}, "job.a")
        asyncio.run(main())"""
    result = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=False)
    assert "this transaction cannot commit" in result.stderr


def test_unawaited_append_of_a_session_fails_the_commit_of_its_connection(url, name):
    async def main():
        async with engine(url, "asyncpg", alchemy.create_async_engine).begin() as connection:
            inorder.append_async(alchemy.AsyncSession(connection), name, "job.a")

    with pytest.raises(Exception, match="await append_async"):
        asyncio.run(main())


def test_unawaited_append_after_the_commit_is_logged(url, name, caplog):
    async def main():
        async with alchemy.AsyncSession(engine(url, "asyncpg", alchemy.create_async_engine)) as session:
            await session.commit()
            inorder.append_async(session, name, "job.a")

    asyncio.run(main())
    assert "The event job.a was not appended" in caplog.text


@pytest.mark.parametrize("library", ["asyncpg", "psycopg"])
def test_append_outside_a_transaction_joins_one_only_by_await(url, name, kinds, library):
    async def main():
        db = await (asyncpg.connect(url) if library == "asyncpg" else psycopg.AsyncConnection.connect(url, autocommit=True))
        with pytest.raises(RuntimeError, match="await append_async"):
            inorder.append_async(db, name, "job.a")
        task = asyncio.create_task(inorder.append_async(db, name, "job.a"))
        coroutine = inorder.append_async(db, name, "job.b")
        async with db.transaction():
            with pytest.raises(RuntimeError, match="await append_async|begin a transaction"):
                await task
            await coroutine
        await db.close()

    asyncio.run(main())
    assert kinds() == ["job.b"]


def test_append_is_usable_wherever_a_coroutine_is(with_db, name, kinds, caplog):
    @with_db
    async def _(db):
        async with block(db):
            assert await asyncio.create_task(inorder.append_async(db, name, "job.a")) == 1
            assert await asyncio.gather(inorder.append_async(db=db, flow_id=name, kind="job.a")) == [2]
            assert await asyncio.wait_for(inorder.append_async(db, name, "job.a"), 120) == 3

    assert (len(kinds()), caplog.text) == (3, "")


def test_append_can_be_run_and_gathered_with_a_read(url, name, kinds):
    async def read_and_append():
        appending = asyncio.gather(inorder.read_flow_async(db, name, "job"), inorder.append_async(db, name, "job.a"))
        await asyncio.wait_for(appending, 120)

    db = asyncio.run(psycopg.AsyncConnection.connect(url))
    asyncio.run(read_and_append())
    assert asyncio.run(inorder.append_async(db, name, "job.b")) == 2
    asyncio.run(db.commit())
    asyncio.run(db.close())
    assert kinds() == ["job.a", "job.b"]


@pytest.mark.parametrize("autospec", [None, True])
def test_mocks_of_asynchronous_functions_are_asynchronous(autospec):
    assert inspect.iscoroutinefunction(inorder.append_async) and inspect.iscoroutinefunction(asyncpg.Connection.execute)
    with mock.patch("inorder.append_async", autospec=autospec, return_value=7) as append:
        assert asyncio.run(inorder.append_async(None, "A", "job.a")) == 7
    append.assert_awaited_once_with(None, "A", "job.a")
    webhooks = mock.create_autospec(inorder.Webhooks, instance=True)
    asyncio.run(webhooks.receive_async(b"", {}))
    webhooks.receive_async.assert_awaited_once_with(b"", {})


def test_unawaited_receive_fails_the_request_or_is_logged(url, name, caplog):
    sessions = alchemy.async_sessionmaker(engine(url, "asyncpg", alchemy.create_async_engine))
    webhooks, app = inorder.Webhooks(url, name, secrets=SECRET, connect=sessions), FastAPI()

    @app.post("/hooks")
    async def hooks(request: Request):
        webhooks.receive_async(await request.body(), request.headers)

    body, headers = signed(1)
    with pytest.raises(RuntimeError, match="await receive_async"):
        TestClient(app).post("/hooks", content=body, headers=headers)
    assert webhooks.receive_async(body, headers)
    assert "await receive_async" in caplog.text


@pytest.fixture(params=["psycopg pool", *LIBRARIES])
def handle_until(request, url, name, append):
    """Passes one event to the handler, on an AsyncWorker."""

    async def main(handler, until):
        async with contextlib.AsyncExitStack() as stack:
            match request.param.split():
                case ["psycopg", "pool"]:
                    pool = psycopg_pool.AsyncConnectionPool(url, min_size=1, open=False)
                    connect = (await stack.enter_async_context(pool)).connection
                case ["asyncpg", "pool"]:
                    connect = (await stack.enter_async_context(asyncpg.create_pool(url, min_size=1))).acquire
                case ["AsyncSession", driver]:
                    connect = alchemy.async_sessionmaker(engine(url, driver, alchemy.create_async_engine))
                case ["AsyncConnection", driver]:
                    connect = engine(url, driver, alchemy.create_async_engine).connect
                case _:
                    connect = None
            own = url.replace(":", "+asyncpg:", 1) if request.param == "asyncpg" else url
            worker = inorder.AsyncWorker(own, name, connect=connect)
            worker.on(f"job.{name}.a")(handler)
            async with worker:
                return await asyncio.to_thread(until)

    append("a")
    return lambda handler, until: asyncio.run(main(handler, until))


async def insert(db, name):
    await execute(db, f"INSERT INTO {name} VALUES (1)")


@pytest.mark.parametrize(
    "write",
    [
        lambda db, name: execute(db, f"INSERT INTO {name} VALUES (1)"),
        lambda db, name: inorder.append_async(db, name, "job.a"),
        insert,
    ],
    ids=["statement", "append", "helper"],
)
def test_handlers_unawaited_write_fails_the_event(handle_until, name, rows, fails_with, write):
    async def handle(event, db):
        _result = write(db, name)

    assert handle_until(handle, lambda: fails_with("await"))


def test_error_in_a_handlers_unawaited_gather_fails_the_event(handle_until, name, rows, fails_with):
    async def fail(db):
        raise ValueError("the task ran")

    async def handle(event, db):
        asyncio.gather(insert(db, name), fail(db))

    assert (handle_until(handle, lambda: fails_with("the task ran")), rows()) == (True, [])


def test_handlers_append_in_a_task_commits_with_the_event(handle_until, name, kinds, eventually, caplog):
    async def handle(event, db):
        asyncio.create_task(inorder.append_async(db, name, "job.b"))

    assert handle_until(handle, lambda: eventually(lambda: kinds()[1:])) == ["job.b"]
    assert caplog.text == ""


def test_plain_worker_fails_for_an_unawaited_helper_with_db_and_logs_another(url, name, append, rows, fails_with, caplog):
    worker = inorder.Worker(url, name)

    @worker.on(f"job.{name}.a")
    async def handle(event, db):
        asyncio.sleep(1) if event.seq == 1 else insert(db, name)

    append("a")
    append("a")
    with worker:
        assert fails_with("insert()")
    assert f"seq 1 of flow {name!r} called sleep() without await" in caplog.text
    assert "seq 2 of flow" in caplog.text


@pytest.mark.parametrize("kind", ["Worker", "AsyncWorker"])
def test_handler_may_cancel_a_gather(url, name, append, rows, eventually, kind):
    worker = getattr(inorder, kind)(url, name)

    @worker.on(f"job.{name}.a")
    async def handle(event, db):
        heartbeats = asyncio.gather(asyncio.sleep(120), asyncio.sleep(120))
        await asyncio.sleep(0)
        heartbeats.cancel()
        await asyncio.sleep(0.01)
        written = db.execute(f"INSERT INTO {name} VALUES (1)")
        if kind == "AsyncWorker":
            await written

    async def main():
        async with contextlib.AsyncExitStack() as stack:
            await stack.enter_async_context(worker) if kind == "AsyncWorker" else stack.enter_context(worker)
            return await asyncio.to_thread(eventually, rows)

    append("a")
    assert asyncio.run(main()) == [1]


def test_background_task_may_catch_the_error_of_its_own_task(handle_until, eventually, caplog):
    caught = []

    async def fail():
        raise ValueError

    async def background():
        [task], _ = await asyncio.wait([asyncio.create_task(fail())])
        caught.append(task.exception())

    async def handle(event, db):
        asyncio.create_task(background())

    assert (len(handle_until(handle, lambda: eventually(lambda: caught))), caplog.text) == (1, "")


def test_pythons_own_warning_names_the_applications_line(url, name, append, eventually):
    worker, handled = inorder.Worker(url, name), []
    worker.on(f"job.{name}.a")(lambda event: handled.append(event))
    append("a")
    with worker:
        eventually(lambda: handled)
    with pytest.warns(RuntimeWarning, match="coroutine 'insert' was never awaited") as caught:
        insert(None, name)
    assert [each.filename for each in caught] == [__file__]
