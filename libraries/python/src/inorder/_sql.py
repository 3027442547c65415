"""Runs statements on a driver, and keeps a transaction from committing when it must not."""

import asyncio
import re
import secrets
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager, nullcontext, suppress
from typing import Any

from ._driver import RELEASE, SAVEPOINT, Driver, Native
from ._errors import REFUSALS, InorderError

# A commit evaluates this cursor, and fails with the message. Closing it or rolling back removes it.
_NO_COMMIT = "DECLARE {} CURSOR WITH HOLD FOR SELECT concat('{}')::integer"
# While this setting is on, a trigger of the consumer also refuses a commit after CLOSE ALL has removed the cursor.
_SWITCH_GUARD = "DO $$ BEGIN {} EXECUTE $cursor${}$cursor$; SET LOCAL inorder.guard = '{}'; END $$"
_RESET = "RESET ALL; RESET ROLE;"
_ONLY_INORDER = "Only Inorder may commit. Return from the handler instead, and turn autocommit off"
_REFUSED = "An append failed, so this transaction cannot commit. To carry on after a refusal, pass savepoint=True"
_CANCELLED = "An append was cancelled, so this transaction cannot commit. Catch a timeout outside the transaction"
ENDED = "The handler caught an SQL error or ended the transaction; use a savepoint, and no COMMIT or CLOSE ALL"
_START = (
    "Start a current Inorder node once on this database, or name the schema that it uses. In tests, let the test kit"
    " prepare the database: see docs/develop/testing-packages.md"
)
_REMEDIES = {"3F000": _START, "42883": _START, "42501": "Give the role the grants in docs/develop/packages.md"}
_ABORTED, _NO_CURSOR = "25P02", "34000"
_CLEAN_UP_SECONDS = 5


def quoted(schema: str) -> str:
    if not re.fullmatch(r"[\w .-]{1,63}", schema):
        raise ValueError(f"The schema name {schema!r} must have 1 to 63 letters, digits, spaces or _ . -")
    return f'"{schema}"'


async def query(driver: Driver, sql: str, /, **values: object) -> list[Any]:
    """Returns the first column. Parameters are written like :name."""
    with _refusals():
        return await driver.query(sql, values)


async def query_in_savepoint(driver: Driver, sql: str, /, **values: object) -> list[Any]:
    """Does the same in a transaction, which stays usable after an error. Call it within `driver.exclusive`."""
    with _refusals():
        try:
            return await driver.query_in_savepoint(sql, values)
        except Exception as error:
            if sqlstate(error) not in ("", _ABORTED):
                with suppress(Exception):  # The connection is lost, and the first error has the cause.
                    await driver.query(f"ROLLBACK TO {SAVEPOINT}", {})
                    await driver.query(RELEASE, {})
            raise


async def forbid_commit(driver: Driver) -> None:
    """Makes the commit raise. That of an aborted transaction would roll back and report success."""
    with suppress(Exception):  # The connection is lost, or the transaction was aborted before.
        await _declare_refusal(driver, _REFUSED)


async def forbid_commit_after_interruption(driver: Driver, native: Native) -> None:
    """Does the same after an append has stopped at any of its statements, or else cuts the connection."""
    is_forbidden = False
    try:
        with suppress(Exception):
            async with asyncio.timeout(_CLEAN_UP_SECONDS) if driver.is_async else nullcontext():
                try:
                    await _declare_refusal(native, _CANCELLED)
                except Exception:  # noqa: BLE001 - the cancelled statement has aborted the append's savepoint
                    await native.query(f"ROLLBACK TO {SAVEPOINT}", {})
                    await _declare_refusal(native, _CANCELLED)
            is_forbidden = True
    finally:
        if not is_forbidden:
            native.cut()


async def _declare_refusal(driver: Driver, message: str) -> None:
    await driver.query(_NO_COMMIT.format(f"inorder_refused_{secrets.token_hex(8)}", message), {})


@asynccontextmanager
async def guarded(driver: Driver, *, takes: bool, resets: bool) -> AsyncIterator[None]:
    """Within a transaction, refuses a commit during the block, and raises if the block has ended or aborted it.

    With `takes`, the end of the block confirms the events of its first take. With `resets`, the block begins without
    the settings that earlier handlers have left in the session.
    """
    declare = _NO_COMMIT.format("inorder_guard", _ONLY_INORDER)
    await query(driver, _SWITCH_GUARD.format(_RESET if resets else "", declare, "on" if takes else ""))
    try:
        yield
    except Exception as error:
        if type(error).__name__ == "Rollback":  # psycopg's transaction block would swallow it.
            raise RuntimeError(ENDED) from error
        raise
    try:
        await query(driver, _SWITCH_GUARD.format("", "CLOSE inorder_guard", "off"))
    except Exception as error:
        if sqlstate(error) in (_ABORTED, _NO_CURSOR):
            raise RuntimeError(ENDED) from error
        raise


def sqlstate(error: BaseException) -> str:
    return _own_sqlstate(_native_error(error))


def _own_sqlstate(error: BaseException | None) -> str:
    return getattr(error, "sqlstate", None) or getattr(error, "pgcode", None) or ""


def _native_error(error: BaseException) -> BaseException:
    """SQLAlchemy and Django wrap the driver's error."""
    while error.__cause__ and type(error).__module__.startswith(("sqlalchemy.", "django.")):
        error = error.__cause__
    return error


@contextmanager
def _refusals() -> Iterator[None]:
    try:
        yield
    except Exception as error:
        native = _native_error(error)  # SQLAlchemy's quotes the payload.
        state, message = sqlstate(error), str(native).partition("\n")[0]
        if state.startswith("IN"):
            raise REFUSALS[int(state[2:])](message) from native
        if state in _REMEDIES:
            raise InorderError(f"{message}. {_REMEDIES[state]}") from native
        raise
