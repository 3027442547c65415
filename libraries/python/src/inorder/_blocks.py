"""Warns about a transaction block of psycopg that was meant as a savepoint, but came first and committed its event."""

import re
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from functools import cache
from itertools import product
from typing import Any
from weakref import WeakKeyDictionary

from ._adapters import Psycopg
from ._calls import current_call, warn_once
from ._driver import Driver
from ._frameworks import WRITE, psycopg_text
from ._hooks import precede

_READ = re.compile(r"\s*(?:(?:SELECT|WITH)\b.*\bFROM|SET|SAVEPOINT|RELEASE|ROLLBACK)\b", re.IGNORECASE | re.DOTALL)
# A function may write, and a SELECT without FROM usually calls one too.
_FUNCTION = re.compile(r'[\w"](?<!\bcount)\(|\bFROM\s+[\w."]+\s+\(', re.IGNORECASE)
_HAS_WRITTEN = "SELECT pg_current_xact_id_if_assigned() IS NOT NULL"
_COMMITTED_ALONE = (
    "The event {} was committed without the writes that follow it, so a rollback would leave it. `with db.transaction()`"
    " is no savepoint if it comes first in a transaction. Remove that block, and pass savepoint=True to the append"
)


@dataclass
class _State:
    has_write: bool = False  # Whether the outermost block has one other than an append
    appended: str | None = None  # the kind of that block's event
    committed: str | None = None  # the kind of an event that such a block has committed alone


_states: WeakKeyDictionary[Any, _State] = WeakKeyDictionary()  # by libpq's connection


@asynccontextmanager
async def appending(driver: Driver, kind: str) -> AsyncIterator[None]:
    db = driver.db
    if not isinstance(driver, Psycopg) or db.autocommit or current_call():
        yield
    elif not getattr(db, "_num_transactions", 0):
        yield
        _warn(db)
    else:
        _observe_blocks()
        if db.pgconn not in _states:  # The block began before the first append of the process.
            _states[db.pgconn] = _State(has_write=(await driver.query(_HAS_WRITTEN, {}))[0])
        state = _states[db.pgconn]
        has_write = state.has_write
        try:
            yield
        finally:
            state.has_write = has_write  # The append's own statements do not count.
        if db._num_transactions == 1:  # An inner block may roll back.
            state.appended = kind


@cache
def _observe_blocks() -> None:
    from psycopg import AsyncConnection, AsyncCursor, Connection, Cursor
    from psycopg.transaction import BaseTransaction

    precede(BaseTransaction, "_enter_gen", _before_block)
    precede(BaseTransaction, "_commit_gen", _before_commit)
    for cursor, name in product((Cursor, AsyncCursor), ("execute", "executemany", "copy", "stream")):
        precede(cursor, name, _before_statement)
    for connection, name in product((Connection, AsyncConnection), ("commit", "rollback")):
        precede(connection, name, _forget)
    if pools := sys.modules.get("psycopg_pool"):
        for pool in (pools.ConnectionPool, pools.AsyncConnectionPool):
            precede(pool, "putconn", lambda _, db=None: _forget(db) if db else None)


def _before_block(block: Any) -> None:
    if not block.connection._num_transactions:
        state = _states.setdefault(block.pgconn, _State())
        state.has_write, state.appended = False, None


def _before_commit(block: Any) -> None:
    if getattr(block, "_outer_transaction", False) and (state := _states.get(block.pgconn)) and not state.has_write:
        state.committed = state.appended or state.committed


def _before_statement(cursor: Any, sql: object = "", *_: object) -> None:
    db = cursor.connection
    if not db.autocommit and (state := _states.get(db.pgconn)):
        text = psycopg_text(cursor, sql)
        if db._num_transactions:
            state.has_write = state.has_write or not _READ.match(text) or bool(WRITE.match(text) or _FUNCTION.search(text))
        elif state.committed and WRITE.match(text):
            _warn(db)


def _forget(db: Any) -> None:
    if state := _states.get(db.pgconn):
        state.committed = None


def _warn(db: Any) -> None:
    if (state := _states.get(db.pgconn)) and state.committed:
        warn_once(_COMMITTED_ALONE.format(state.committed))
