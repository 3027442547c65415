"""A handler's write on another connection of a plain driver gets one warning. The frameworks have their own tests."""

import asyncio

import asyncpg
import psycopg
import psycopg_pool
import pytest
from psycopg import sql

import inorder


def on_psycopg(use):
    def run(url, name):
        with psycopg_pool.ConnectionPool(url, min_size=1, open=False) as pool, pool.connection() as other:
            use(other, name)

    return lambda url, name: asyncio.to_thread(run, url, name)


def copy(other, name):
    with other.cursor().copy(f"COPY {name} (value) FROM STDIN") as rows:
        rows.write_row([1])


async def on_async_psycopg(url, name):
    async with await psycopg.AsyncConnection.connect(url) as other:
        await other.execute(f"INSERT INTO {name} VALUES (1)".encode())


def on_asyncpg(use):
    async def run(url, name):
        async with asyncpg.create_pool(url, min_size=1) as pool:
            await use(pool, name)

    return run


async def prepared(pool, name):
    async with pool.acquire() as other:
        await (await other.prepare(f"INSERT INTO {name} VALUES ($1)")).fetch(1)


INSERT = sql.SQL("INSERT INTO {} VALUES (%s)")
WRITES = {
    "psycopg execute": on_psycopg(lambda other, name: other.execute(INSERT.format(sql.Identifier(name)), [1])),
    "psycopg many": on_psycopg(lambda other, name: other.cursor().executemany(f"INSERT INTO {name} VALUES (%s)", [[1]])),
    "psycopg copy": on_psycopg(copy),
    "psycopg async": on_async_psycopg,
    "asyncpg execute": on_asyncpg(lambda pool, name: pool.execute(f"INSERT INTO {name} VALUES (1)")),
    "asyncpg fetch": on_asyncpg(lambda pool, name: pool.fetchval(f"INSERT INTO {name} VALUES ($1) RETURNING 1", 1)),
    "asyncpg copy": on_asyncpg(lambda pool, name: pool.copy_records_to_table(name, records=[[1]])),
    "asyncpg prepared": on_asyncpg(prepared),
}


@pytest.fixture(params=["Worker", "AsyncWorker", "AsyncWorker+asyncpg"])
def handle_twice(request, url, name, append, rows, eventually):
    """Handles two events, with `use(url, name)` and a write through db."""

    async def main(use, **options):
        kind, plus, driver = request.param.partition("+")
        worker = getattr(inorder, kind)(url.replace(":", f"{plus}{driver}:", 1), name)

        @worker.on(f"job.{name}.a", **options)
        async def handle(event, db):
            await use(url, name)
            written = db.execute(f"INSERT INTO {name} VALUES (2)")
            if kind == "AsyncWorker":
                await written

        if kind == "Worker":
            with worker:
                return eventually(lambda: rows().count(2) == 2 and rows())
        async with worker:
            return await asyncio.to_thread(eventually, lambda: rows().count(2) == 2 and rows())

    append("a")
    append("a")
    return lambda use, **options: asyncio.run(main(use, **options))


@pytest.mark.parametrize("write", WRITES)
def test_write_gets_one_warning(handle_twice, warnings, write):
    assert handle_twice(WRITES[write]) == [1, 1, 2, 2]
    [warning] = warnings()
    assert f"{write.split()[0]} on another connection" in warning and "handler's db" in warning


@pytest.mark.parametrize("write", ["psycopg execute", "asyncpg execute"])
def test_external_handler_gets_no_warning(handle_twice, warnings, write):
    assert (handle_twice(WRITES[write], external=True), warnings()) == ([1, 1, 2, 2], [])


def test_reads_get_no_warning(handle_twice, warnings):
    def read_with_psycopg(other, name):
        inorder.read_flow(other, name, "job")
        with other.cursor().copy(f"COPY (SELECT * FROM {name}) TO STDOUT") as rows:
            list(rows)

    async def read(url, name):
        await on_psycopg(read_with_psycopg)(url, name)
        await on_asyncpg(lambda pool, name: pool.fetch(f"SELECT * FROM {name} FOR UPDATE"))(url, name)

    assert (handle_twice(read), warnings()) == ([2, 2], [])
