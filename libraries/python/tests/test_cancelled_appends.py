"""A row never commits without an append that was cancelled."""

import asyncio
import contextlib
import inspect
from unittest import mock

import asyncpg
import psycopg
import pytest
from sqlalchemy import text
from test_drivers import begin

import inorder

LIBRARIES = [
    *("psycopg async", "asyncpg", "asyncpg pool", "AsyncSession psycopg", "AsyncSession asyncpg"),
    *("AsyncConnection psycopg", "AsyncConnection asyncpg"),
]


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


async def insert(db, name):
    await execute(db, f"INSERT INTO {name} VALUES (1)")
