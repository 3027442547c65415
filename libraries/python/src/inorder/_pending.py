"""Ties a call of append_async to the transaction in which it was made, even if nothing awaits it."""

import asyncio
import re
from collections.abc import Awaitable, Callable, Coroutine
from dataclasses import dataclass, field
from functools import cache, partial
from typing import Any
from weakref import WeakKeyDictionary

from ._adapters import Asyncpg, Psycopg, SqlAlchemy
from ._awaiting import finish
from ._coroutines import expect_await, refuse_if_discarded
from ._driver import Driver, Native
from ._hooks import precede, precede_exit
from ._late import sync_db
from ._sql import CANCELLED, forbid_commit, forbid_commit_if_aborted

_REMEDY = "Write await append_async(...) inside the transaction, before its commit"
_NOT_AWAITED = f"An append was not awaited, so this transaction cannot commit. {_REMEDY}"
_COMMIT = re.compile(r"\s*(COMMIT|END)", re.IGNORECASE)
_END = re.compile(r"\s*(COMMIT|END|ROLLBACK|ABORT)\b(?![^;]*\bTO\b)", re.IGNORECASE)
_SAVEPOINT = re.compile(r"\s*(SAVEPOINT|ROLLBACK|RELEASE)\b(?!.* inorder$)", re.IGNORECASE)  # but not the package's own


@dataclass(eq=False)
class _Append:
    sets: list[set["_Append"]]  # those of `_pending` that have it
    is_optional: bool  # Whether the transaction may commit without it
    task: asyncio.Task[Any] | None = None  # the one in which it has started
    finished: asyncio.Event = field(default_factory=asyncio.Event)
    has_succeeded: bool = False
    was_cancelled: bool = False
    is_late: bool = False

    def forget(self) -> None:
        for appends in self.sets:
            appends.discard(self)


_pending: WeakKeyDictionary[Any, set[_Append]] = WeakKeyDictionary()  # by the connection or session that commits


def track(
    driver: Driver, kind: str, start: Callable[[], Awaitable[int]], *, is_optional: bool
) -> Coroutine[Any, Any, int]:
    """Returns the coroutine of an append, without which its transaction cannot commit."""
    message = f"The event {kind} was not appended, because the call was not awaited in its transaction. {_REMEDY}"
    caller, is_outside = _current_task(), isinstance(driver, Native) and finish(driver.is_autocommit())
    if is_outside:
        refuse_if_discarded(message)  # No commit follows that could fail.
    owners = [] if is_outside else _observed_owners(driver)
    append = _Append([_pending.setdefault(each, set()) for each in owners], is_optional)
    for appends in append.sets:
        appends.add(append)

    async def run() -> int:
        append.task = _current_task()
        if append.is_late or (is_outside and caller not in (None, append.task) and not await driver.is_autocommit()):
            raise RuntimeError(message)
        try:
            seq = await start()
        except asyncio.CancelledError:
            append.was_cancelled = True
            raise
        finally:
            append.finished.set()
        append.has_succeeded = True
        append.forget()
        return seq

    return expect_await("append_async", run, message)


def _current_task() -> asyncio.Task[Any] | None:
    return asyncio.current_task() if asyncio._get_running_loop() else None


async def _settle(owner: Any) -> bool:
    """Waits for the appends that are running, stops those that have not started, and returns whether one is missing."""
    appends, is_missing = [*_pending[owner]], False
    running = [each for each in appends if each.task and not each.finished.is_set()]
    for append in appends:
        append.is_late = True
    for append in appends:
        if append not in running:
            # It has not started, or has failed. asyncio has no public way to tell that an error was never retrieved.
            is_missing |= not append.task or append.task._log_traceback
        elif append.task is not _current_task():  # A library may roll back when the append's own statement fails.
            await append.finished.wait()
            is_missing |= not append.has_succeeded
    for append in appends:
        append.forget()
    return is_missing


async def _wait_for_running(owner: Any) -> None:
    """The end of a savepoint between an append's statements would abort the transaction, or let its event out."""
    for append in [*_pending[owner]]:
        if append.task not in (None, _current_task()):
            await append.finished.wait()


def _observed_owners(driver: Driver) -> list[Any]:
    if isinstance(driver, Psycopg):
        _observe_psycopg()
        return [driver.db.connection]  # Instrumentation may have wrapped it.
    if isinstance(driver, Asyncpg):
        _observe_asyncpg()
        return [finish(driver.native()).db]
    _observe_sqlalchemy()
    db = sync_db(driver.db)
    return [each for each in (db, getattr(db, "bind", None)) if hasattr(each, "in_transaction")]


def _before_statement(adapter: type[Driver], db: Any, sql: object = "END", *_: object) -> Awaitable[None] | None:
    """Returns what must happen before a statement that ends the transaction, or that begins or ends a savepoint."""
    if not (_pending.get(db) and isinstance(sql, str)):
        return None
    if _END.match(sql):
        return _before_end(adapter(db), commits=bool(_COMMIT.match(sql)))
    return _before_savepoint(adapter(db), match[1].upper()) if (match := _SAVEPOINT.match(sql)) else None


async def _before_end(driver: Driver, *, commits: bool) -> None:
    appends = [*_pending[driver.db]]
    if await _settle(driver.db):
        await forbid_commit(driver, _NOT_AWAITED)
    if commits and any(each.was_cancelled for each in appends):
        await forbid_commit_if_aborted(driver)
        await _refuse_cancelled(driver, appends)


async def _before_savepoint(driver: Driver, command: str) -> None:
    if command != "SAVEPOINT":
        await _wait_for_running(driver.db)
    # The refusal belongs to the level in which the append was cancelled, so that a rollback of that removes it.
    await _refuse_cancelled(driver, [*_pending[driver.db]])
    if command == "ROLLBACK":
        for append in [each for each in _pending[driver.db] if each.was_cancelled]:
            append.forget()


async def _refuse_cancelled(driver: Driver, appends: list[_Append]) -> None:
    if any(each.was_cancelled and not each.is_optional for each in appends):
        await forbid_commit(driver, CANCELLED)


@cache
def _observe_psycopg() -> None:
    from psycopg import AsyncConnection, AsyncCursor, AsyncTransaction

    def before_exit(block: Any, error: object = None, *_: object) -> Awaitable[None] | None:
        if getattr(block, "_outer_transaction", False):
            sql = "ROLLBACK" if error else "END"
        else:
            sql = "ROLLBACK TO block" if error or block.force_rollback else "RELEASE"
        return None if hasattr(block, "is_inorders_read") else _before_statement(Psycopg, block.connection, sql)

    precede(AsyncConnection, "commit", partial(_before_statement, Psycopg))
    precede(AsyncConnection, "rollback", lambda db: _before_statement(Psycopg, db, "ROLLBACK"))
    precede(AsyncCursor, "execute", lambda cursor, sql="", *_: _before_statement(Psycopg, cursor.connection, sql))
    precede(AsyncTransaction, "__aenter__", lambda block: _before_statement(Psycopg, block.connection, "SAVEPOINT"))
    precede_exit(AsyncTransaction, before_exit)


@cache
def _observe_asyncpg() -> None:
    from asyncpg import Connection

    precede(Connection, "execute", lambda db, sql="", *_: _before_statement(Asyncpg, db, sql))  # Its blocks use it too.


@cache
def _observe_sqlalchemy() -> None:
    from sqlalchemy.engine import Connection, NestedTransaction, RootTransaction
    from sqlalchemy.orm import Session, SessionTransaction
    from sqlalchemy.util import await_only

    def before_end(db: Any, *_: object) -> None:
        if _pending.get(db) and await_only(_settle(db)):
            finish(forbid_commit(SqlAlchemy(db), _NOT_AWAITED))

    def before_nested_end(db: Any) -> None:
        if _pending.get(db):
            await_only(_wait_for_running(db))

    def before_session_end(block: Any, *_: object) -> None:
        if block.nested:
            before_nested_end(block.session)
        elif not block.parent:
            before_end(block.session)

    for name in ("commit", "rollback", "close"):
        precede(Connection, name, before_end)
        precede(Session, name, before_end)
    for name in ("commit", "rollback"):
        precede(RootTransaction, name, lambda block: before_end(block.connection))
        precede(NestedTransaction, name, lambda block: before_nested_end(block.connection))
        precede(SessionTransaction, name, before_session_end)
