"""What an append does with each library that it supports. Django has its own tests."""

import asyncio
import contextlib
import inspect
import os

import asyncpg
import httpx
import psycopg
import psycopg2
import psycopg_pool
import pytest
import sqlalchemy
from sqlalchemy import orm
from sqlalchemy.ext import asyncio as alchemy

import inorder


async def done(result):
    return await result if inspect.iscoroutine(result) else result


def engine(url, driver, create=sqlalchemy.create_engine):
    return create(url.replace(":", f"+{driver}:", 1), poolclass=sqlalchemy.NullPool)


class Transaction:
    """An open transaction of one of the libraries."""

    def __init__(self, db, *, is_async=False):
        self.db, self.suffix = db, "_async" if is_async else ""

    async def call(self, function, *arguments, **options):
        return await done(getattr(inorder, function + self.suffix)(self.db, *arguments, **options))

    async def execute(self, sql):
        if type(self.db).__module__.startswith("sqlalchemy"):
            return await done(self.db.execute(sqlalchemy.text(sql)))
        return await done((self.db if hasattr(self.db, "execute") else self.db.cursor()).execute(sql))

    async def end(self, command):
        await done(getattr(self.db, command)() if hasattr(self.db, command) else self.db.execute(command))


async def begin(library, url, stack):
    async def closed(db):
        stack.push_async_callback(lambda: done(db.close()))
        return db

    match library.split():
        case ["psycopg"]:
            return Transaction(await closed(psycopg.connect(url)))
        case ["psycopg", "pool"]:
            pool = stack.enter_context(psycopg_pool.ConnectionPool(url, min_size=1))
            return Transaction(stack.enter_context(pool.connection()))
        case ["psycopg", "async"]:
            return Transaction(await closed(await psycopg.AsyncConnection.connect(url)), is_async=True)
        case ["psycopg2"]:
            return Transaction(await closed(psycopg2.connect(url)))
        case ["asyncpg", *pool]:
            if pool:
                pool = await stack.enter_async_context(asyncpg.create_pool(url, min_size=1))
            db = await (stack.enter_async_context(pool.acquire()) if pool else closed(await asyncpg.connect(url)))
            await db.execute("BEGIN")
            return Transaction(db, is_async=True)
        case ["Session", driver]:
            return Transaction(await closed(orm.Session(engine(url, driver))))
        case ["scoped_session", driver]:
            return Transaction(await closed(orm.scoped_session(orm.sessionmaker(engine(url, driver)))))
        case ["AsyncSession", driver]:
            session = alchemy.AsyncSession(engine(url, driver, alchemy.create_async_engine))
            return Transaction(await closed(session), is_async=True)
        case ["AsyncConnection", driver]:
            connection = await engine(url, driver, alchemy.create_async_engine).connect()
            return Transaction(await closed(connection), is_async=True)


@pytest.fixture(
    params=[
        *("psycopg", "psycopg pool", "psycopg async", "psycopg2", "asyncpg", "asyncpg pool", "Session psycopg"),
        *("scoped_session psycopg2", "AsyncSession psycopg", "AsyncSession asyncpg", "AsyncConnection asyncpg"),
    ]
)
def in_transaction(request, url):
    async def main(scenario):
        async with contextlib.AsyncExitStack() as stack:
            await scenario(await begin(request.param, url, stack))

    return lambda scenario: asyncio.run(main(scenario))


@pytest.mark.parametrize("savepoint", [False, True])
@pytest.mark.parametrize(("end", "count"), [("commit", 1), ("rollback", 0)])
def test_first_statements_event_ends_with_the_transaction(in_transaction, db, name, savepoint, end, count):
    @in_transaction
    async def _(transaction):
        assert await transaction.call("append", name, "job.a", {"a": "é\0 :x %s $1'"}, savepoint=savepoint) == 1
        assert inorder.read_events(db, name) == []
        await transaction.end(end)

    assert [event.payload for event in inorder.read_events(db, name)] == [{"a": "é\0 :x %s $1'"}] * count


@pytest.mark.parametrize("options", [{"expected_seq": 9}, {"event_id": ""}, {"outbox": "missing"}])
def test_caught_refusal_fails_the_commit_with_the_remedy(in_transaction, name, rows, options, caplog):
    @in_transaction
    async def _(transaction):
        await transaction.execute(f"INSERT INTO {name} VALUES (1)")
        for _ in range(2):
            with pytest.raises(inorder.InorderError):
                await transaction.call("append", name, "job.a", **options)
        with pytest.raises(Exception, match="savepoint=True"):
            await transaction.end("commit")

    assert (rows(), caplog.text) == ([], "")


def test_transaction_carries_on_after_a_refusal_in_a_savepoint_or_a_read(in_transaction, db, name, rows):
    @in_transaction
    async def _(transaction):
        await transaction.execute(f"INSERT INTO {name} VALUES (1)")
        with pytest.raises(inorder.Stale, match="^[^<]*$"):
            await transaction.call("append", name, "job.a", expected_seq=9, savepoint=True)
        await transaction.execute("SAVEPOINT own")
        with pytest.raises(inorder.Stale):
            await transaction.call("append", name, "job.a", expected_seq=9)
        await transaction.execute("ROLLBACK TO own")
        with pytest.raises(inorder.InvalidRequest):
            await transaction.call("read_flow", name, "typo")
        await transaction.call("append", name, "job.b")
        assert [event.kind for event in await transaction.call("read_events", name)] == ["job.b"]
        await transaction.end("commit")

    assert (rows(), inorder.read_flow(db, name, "job").seq) == ([1], 1)


def test_refusal_leaves_the_events_of_concurrent_tasks(url, db, name):
    async def main():
        async with await psycopg.AsyncConnection.connect(url) as own:
            appends = (inorder.append_async(own, name, "job.a", expected_seq=n, savepoint=True) for n in (0, 9, 1))
            return await asyncio.gather(*appends, return_exceptions=True)

    first, refused, second = asyncio.run(main())
    assert (first, type(refused), second, inorder.read_flow(db, name, "job").seq) == (1, inorder.Stale, 2, 2)


def test_asyncpg_is_refused_outside_a_transaction(url, name):
    async def main():
        async with asyncpg.create_pool(url, min_size=1) as pool, pool.acquire() as own:
            with pytest.raises(RuntimeError, match="begin a transaction"):
                await inorder.append_async(own, name, "job.a")
            with pytest.raises(TypeError, match="not a pool"):
                await inorder.append_async(pool, name, "job.a")
            assert (await inorder.read_flow_async(own, name, "job")).seq == 0

    asyncio.run(main())


@pytest.mark.parametrize("savepoint", [False, True])
def test_caught_error_in_reading_the_definition_does_not_roll_back_silently(in_transaction, name, rows, savepoint):
    httpx.put(f"{os.environ['PRODUCER_URL']}/flow-types/{name}", json={"type": name}).raise_for_status()

    @in_transaction
    async def _(transaction):
        await transaction.execute(f"INSERT INTO {name} VALUES (1)")
        await transaction.execute("SET TRANSACTION READ ONLY")  # The read locks the row of an unused kind.
        with pytest.raises(Exception, match="read-only"):
            await transaction.call("append", name, f"{name}.a", savepoint=savepoint)
        with contextlib.nullcontext() if savepoint else pytest.raises(Exception, match="savepoint=True"):
            await transaction.end("commit")

    assert rows() == [1] * savepoint


def test_append_and_read_work_in_the_callers_pipeline(url, db, name):
    async def main():
        async with await psycopg.AsyncConnection.connect(url) as own, own.pipeline():
            assert await inorder.append_async(own, name, f"job.{name}") == 1
            with pytest.raises(inorder.Stale):
                await inorder.append_async(own, name, "job.a", expected_seq=9, savepoint=True)

    asyncio.run(main())
    with db.pipeline(), db.transaction():
        assert (inorder.append(db, name, f"job.{name}.b"), inorder.read_flow(db, name, "job").seq) == (2, 2)


def test_session_that_is_closed_on_purpose_does_not_raise(url, name, rows, warnings):
    class Base(orm.DeclarativeBase):
        pass

    class Row(Base):
        __tablename__ = name
        value: orm.Mapped[int] = orm.mapped_column(primary_key=True)

    with engine(url, "psycopg").begin() as connection, orm.Session(connection) as joined:
        inorder.append(joined, name, f"job.{name}")
    with orm.Session(engine(url, "psycopg")) as session:
        savepoint = session.begin_nested()
        inorder.append(session, name, f"job.{name}")
        savepoint.rollback()
    with orm.Session(engine(url, "psycopg")) as session:
        session.commit()
        session.add(row := Row(value=1))
        session.flush()
        inorder.append(session, name, f"job.{name}", {"value": row.value})

    assert (rows(), warnings()) == ([], [])


def test_session_on_sqlite_is_refused():
    with orm.Session(sqlalchemy.create_engine("sqlite://")) as session, pytest.raises(TypeError, match="is sqlite"):
        inorder.append(session, "A", "job.a")


@pytest.mark.parametrize("end", ["commit", "rollback", "raise", "nothing"])
def test_session_that_drops_an_append_after_its_commit_raises(url, name, end):
    expected = pytest.raises(RuntimeError, match="Append before the commit")
    with (
        expected if end == "nothing" else contextlib.suppress(ZeroDivisionError),
        orm.Session(engine(url, "psycopg")) as session,
    ):
        session.commit()
        inorder.append(session, name, f"job.{name}")
        {"commit": session.commit, "rollback": session.rollback, "raise": lambda: 1 / 0, "nothing": int}[end]()


def test_async_session_that_drops_an_append_after_its_commit_raises(url, name):
    async def run():
        async with alchemy.AsyncSession(engine(url, "asyncpg", alchemy.create_async_engine)) as session:
            await session.commit()
            await inorder.append_async(session, name, f"job.{name}")

    with pytest.raises(RuntimeError, match="closed without a commit"):
        asyncio.run(run())


def nested(depth):
    payload = {}
    for _ in range(depth):
        payload = {"a": payload}
    return payload


@pytest.mark.parametrize(
    ("flow", "payload", "options"),
    [("order:None", {}, {}), ("A", nested(5000), {}), ("A", '{"a":' * 5000 + "}" * 5000, {}), ("A", {}, {"typo": 1})],
    ids=["missing ID", "deep payload", "deep text", "unknown option"],
)
def test_every_caught_failure_of_an_append_fails_the_commit(in_transaction, name, rows, flow, payload, options):
    @in_transaction
    async def _(transaction):
        await transaction.execute(f"INSERT INTO {name} VALUES (1)")
        with pytest.raises(TypeError if options else inorder.InvalidRequest):
            await transaction.call("append", flow, "job.a", payload, **options)
        with pytest.raises(Exception, match="cannot commit"):
            await transaction.end("commit")

    assert rows() == []
