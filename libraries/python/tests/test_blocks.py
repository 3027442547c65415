"""A transaction block of psycopg that comes first is no savepoint, and commits its event."""

import asyncio
import contextlib
import subprocess
import sys

import psycopg
import psycopg_pool
import pytest
from test_drivers import done

import inorder


async def run(db, name, steps):
    """A list among the steps is a transaction block."""
    is_async = isinstance(db, psycopg.AsyncConnection)
    for step in steps:
        if isinstance(step, list):
            async with contextlib.AsyncExitStack() as stack:
                await done((stack.enter_async_context if is_async else stack.enter_context)(db.transaction()))
                await run(db, name, step)
        elif step == "append":
            await done((inorder.append_async if is_async else inorder.append)(db, name, f"job.{name}"))
        elif step == "abort":
            raise psycopg.Rollback
        elif step in ("commit", "rollback"):
            await done(getattr(db, step)())
        else:
            sql = {"row": f"INSERT INTO {name} VALUES (1)", "read": f"SELECT * FROM {name}"}
            await done(db.execute(sql.get(step, step)))


@pytest.fixture(params=[psycopg.Connection, psycopg.AsyncConnection])
def warnings_of(request, url, name, rows, warnings):
    async def main(steps, **options):
        db = await done(request.param.connect(url, **options))
        await run(db, name, steps)
        await done(db.close())
        return warnings()

    return lambda steps, **options: asyncio.run(main(steps, **options))


@pytest.mark.parametrize(
    "steps",
    [
        [["append"], "row", "row", "rollback", ["append"], "row"],
        [["read", "append", "append"], "read", "row"],
        [["SELECT count(*) FROM pg_am WHERE oid IN (1)", "append"], "row"],
        [["row"], ["append"], "append"],
    ],
    ids=str,
)
def test_write_after_a_block_that_has_committed_only_events_warns_once(warnings_of, steps):
    [warning] = warnings_of(steps)
    assert "savepoint=True" in warning


@pytest.mark.parametrize(
    "steps",
    [
        [["row", "append"], "row"],
        [["append", "row"], "row"],
        [["SELECT txid_current()", "append"], "row"],
        [["SELECT * FROM txid_current()", "append"], "row"],
        [["SELECT * FROM pg_catalog.txid_current ()", "append"], "row"],
        [["SELECT txid_current() FROM pg_am", "append"], "row"],
        [["append"], "read"],
        [["append"], ["row"]],
        [["append"], "commit", "row"],
        [["append"], "rollback", "row"],
        ["read", ["append"], "row"],
        [["append", "abort"], ["read"], "row"],
        [[["append", "abort"]], "row"],
    ],
    ids=str,
)
def test_correct_form_gets_no_warning(warnings_of, steps):
    assert warnings_of(steps) == []


def test_autocommit_gets_no_warning(warnings_of):
    assert warnings_of([["append"], "row"], autocommit=True) == []


def test_next_borrower_gets_no_warning(url, name, rows, warnings):
    with psycopg_pool.ConnectionPool(url, min_size=1, open=False) as pool:
        for steps in ([["append"]], ["row", "commit"]):
            asyncio.run(run(db := pool.getconn(), name, steps))
            pool.putconn(db)
    assert warnings() == []


@pytest.mark.parametrize("has_row", [False, True])
def test_first_block_of_a_process_is_judged_with_one_more_statement(url, name, rows, has_row):
    program = f"""if True:
        import psycopg, inorder
        class Cursor(psycopg.Cursor):
            def execute(self, sql, *values, **options):
                print(sql)
                return super().execute(sql, *values, **options)
        db = psycopg.connect({url!r}, cursor_factory=Cursor)
        for has_row in ({has_row}, True, True):
            with db.transaction():
                has_row and db.execute("INSERT INTO {name} VALUES (1)")
                inorder.append(db, {name!r}, "job.a")
            db.execute("INSERT INTO {name} VALUES (2)")
            db.commit()"""
    result = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True)
    assert ("savepoint=True" in result.stderr, result.stdout.count("xact_id_if_assigned")) == (not has_row, 1)
