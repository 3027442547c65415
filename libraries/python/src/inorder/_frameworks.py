"""Observes a handler's writes outside its transaction, in each database library, and sessions that drop an event."""

import re
import sys
import threading
from contextlib import suppress
from functools import cache, lru_cache
from itertools import product
from typing import Any
from weakref import WeakKeyDictionary

from ._calls import warn_once, writing_call
from ._detached import observe_detached_objects
from ._hooks import follow, precede
from ._late import note_loan, note_use, sync_db

WRITE = re.compile(
    r"(?:\s|/\*[^*]*\*/|--[^\n]*\n)*(?:WITH\b[^']*?[()]\s*)?"
    r"(?:INSERT\s+INTO|UPDATE|DELETE\s+FROM|MERGE\s+INTO|TRUNCATE|COPY\s+[^\s(]+\s*(?:\([^)]*\)\s*)?FROM)\s",
    re.IGNORECASE,
)
_DROPPED = (
    "The event %s was rolled back, because its session or connection was closed without a commit. Append before the"
    " commit that saves your rows, and not after it or in a background task. Call rollback() if you do not want the event"
)

_appended: WeakKeyDictionary[Any, str] = WeakKeyDictionary()  # the latest kind in a transaction of SQLAlchemy


def observe_frameworks() -> None:
    """Covers those that are imported by now. Call it before other threads start: SQLAlchemy may be calling listeners."""
    if sys.modules.get("sqlalchemy"):
        _listen_to_sqlalchemy()
    if sys.modules.get("sqlalchemy.orm"):
        _listen_to_sessions()
        observe_detached_objects()
    if sys.modules.get("django.db"):
        _observe_django()
    if sys.modules.get("psycopg"):
        _observe_psycopg()
    if sys.modules.get("psycopg_pool"):
        _observe_psycopg_pools()
    if sys.modules.get("psycopg2.extras"):
        _observe_psycopg2_extras()
    if sys.modules.get("psycopg2.pool"):
        _observe_psycopg2_pools()
    if sys.modules.get("asyncpg"):
        _observe_asyncpg()


@cache
def _observe_psycopg() -> None:
    from psycopg import AsyncConnection, AsyncCursor, Connection, Cursor

    for owner, name in product((Cursor, AsyncCursor), ("execute", "executemany", "copy", "stream")):
        precede(owner, name, _before_psycopg_statement)
    for connection in (Connection, AsyncConnection):
        precede(connection, "cursor", lambda db, *_: note_use(db) if db.closed else None)
        precede(connection, "transaction", note_use)


@cache
def _observe_psycopg_pools() -> None:
    pools = sys.modules["psycopg_pool"]
    for pool in (pools.ConnectionPool, pools.AsyncConnectionPool):
        precede(pool, "_check_connection", lambda _, db, *__: note_loan(db))  # From version 3.2, every loan has one.


def _before_psycopg_statement(cursor: Any, sql: Any = None, *_: object) -> None:
    if sql != "":  # A pool checks its idle connections with an empty statement.
        note_use(cursor.connection)
    if (call := writing_call()) and WRITE.match(psycopg_text(cursor, sql)):
        call.note_driver_write(cursor.connection, "psycopg")


def psycopg_text(cursor: Any, sql: Any) -> str:
    with suppress(Exception):  # psycopg reports a statement that it cannot compose.
        sql = sql.as_bytes(cursor) if hasattr(sql, "as_bytes") else sql
    return sql.decode("latin-1") if isinstance(sql, bytes) else str(sql)


def observe_psycopg2(db: Any) -> None:
    """The classes of psycopg2 are written in C, so a handler's connection gets a subclass of its cursor class."""
    from psycopg2.extensions import connection, cursor

    # A connection class such as DictConnection chooses its cursor class only if the connection has none.
    base = db.cursor_factory or (db.__class__.cursor is connection.cursor and cursor)
    if isinstance(base, type) and not hasattr(base, "_inorder_is_observed"):
        db.cursor_factory = _observed_subclass(base)


@lru_cache(maxsize=100)  # Instrumentation makes a class for each connection.
def _observed_subclass(base: type) -> Any:
    return _observe_cursors(type(base.__name__, (base,), {}))


def _observe_cursors(owner: Any) -> Any:
    owner._inorder_is_observed = True
    for name in ("execute", "executemany", "callproc", "copy_from", "copy_expert"):
        precede(owner, name, lambda cursor, *_: note_use(cursor.connection))
    return owner


@cache
def _observe_psycopg2_extras() -> None:
    """An application may pass these to `cursor`, in place of the connection's class."""
    for name in ("DictCursor", "RealDictCursor", "NamedTupleCursor"):
        _observe_cursors(getattr(sys.modules["psycopg2.extras"], name))


@cache
def _observe_psycopg2_pools() -> None:
    pools = sys.modules["psycopg2.pool"]
    for pool in (pools.SimpleConnectionPool, pools.ThreadedConnectionPool):
        follow(pool, "getconn", note_loan)


@cache
def _observe_asyncpg() -> None:
    from asyncpg import Connection
    from asyncpg.pool import PoolConnectionProxy
    from asyncpg.prepared_stmt import PreparedStatement

    for name in ("execute", "executemany", "fetch", "fetchmany", "fetchrow", "fetchval"):
        precede(Connection, name, _before_asyncpg_statement)
        precede(PreparedStatement, name, lambda it, *_: _before_asyncpg_statement(it._connection, it._query))
        precede(PreparedStatement, name, lambda it, *_: note_use(it._connection))
    for name in ("copy_to_table", "copy_records_to_table"):
        precede(Connection, name, lambda db, *_: _before_asyncpg_statement(db, "COPY any FROM STDIN"))
    for name in dir(Connection):
        if name.startswith(("execute", "fetch", "copy", "cursor", "prepare", "transaction")):
            precede(Connection, name, note_use)
            precede(PoolConnectionProxy, name, note_use)


def _before_asyncpg_statement(db: Any, sql: object = "", *_: object) -> None:
    if (call := writing_call()) and isinstance(sql, str) and WRITE.match(sql):
        call.note_driver_write(db, "asyncpg")


@cache
def _observe_django() -> None:
    """Django's execute_wrappers would miss the connections that other threads have already opened."""
    from django.db.backends.base.base import BaseDatabaseWrapper
    from django.db.backends.utils import CursorWrapper

    precede(CursorWrapper, "_execute_with_wrappers", _before_django_statement)
    precede(BaseDatabaseWrapper, "on_commit", _note_django_write)  # Elsewhere, a hook would run in every attempt.
    precede(BaseDatabaseWrapper, "cursor", note_django_use)


def note_django_use(db: Any) -> None:
    """On its own thread, Django's connection also serves on_commit hooks and later requests."""
    if _is_of_other_thread(db):
        note_use(db, is_private=not db.allow_thread_sharing)  # A shared one also serves the application's threads.


def _is_of_other_thread(db: Any) -> bool:
    return getattr(db, "_thread_ident", None) not in (None, threading.get_ident())


def _before_django_statement(cursor: Any, sql: object, *_: object) -> None:
    if _is_of_other_thread(cursor.db):
        note_use(cursor.db)  # Django lets any thread use a cursor that exists already.
    if writing_call() and isinstance(sql, str) and WRITE.match(sql):
        _note_django_write(cursor.db)


def _note_django_write(db: Any, *_: object) -> None:
    if call := writing_call():
        call.note_write(db.connection, "Django", str(db.settings_dict["NAME"]))


@cache
def _listen_to_sqlalchemy() -> None:
    from sqlalchemy import event
    from sqlalchemy.engine import Connection, Engine

    event.listen(Engine, "before_cursor_execute", _before_sqlalchemy_statement)
    for name in ("execute", "scalar", "exec_driver_sql", "begin", "begin_nested"):
        precede(Connection, name, note_use)


def _before_sqlalchemy_statement(connection: Any, cursor: Any, sql: str, *_: object) -> None:
    if (call := writing_call()) and WRITE.match(sql):
        call.note_write(connection.connection.driver_connection, "SQLAlchemy", str(connection.engine.url.database))


@cache
def _listen_to_sessions() -> None:
    from sqlalchemy import event
    from sqlalchemy.orm import Session

    event.listen(Session, "transient_to_pending", _on_added)
    # Adding or deleting an object calls the first of these, and every statement calls the second.
    precede(Session, "_autobegin_t" if hasattr(Session, "_autobegin_t") else "_autobegin", note_use)
    precede(Session, "_connection_for_bind", note_use)


def _on_added(session: Any, instance: object) -> None:
    """An object that is added to another session and never flushed would be lost without a statement."""
    if (call := writing_call()) and session is not sync_db(call.db):
        from sqlalchemy.exc import UnboundExecutionError

        try:
            bind = session.get_bind(type(instance))
        except UnboundExecutionError:
            return
        if bind is bind.engine:  # A session on a connection may be in the event's transaction.
            call.note_write(None, "SQLAlchemy", str(bind.url.database))


def note_append(db: Any, kind: str) -> None:
    """A session or connection of SQLAlchemy begins its next transaction by itself, and closing it rolls that back."""
    db = sync_db(db)
    # A savepoint may be rolled back on purpose, and a session on a connection leaves the commit to that.
    is_own = hasattr(db, "in_nested_transaction") and not hasattr(getattr(db, "bind", None), "in_transaction")
    if is_own and not db.in_nested_transaction():
        _observe_closing()
        _appended[db.get_transaction()] = kind


@cache
def _observe_closing() -> None:
    from sqlalchemy.engine import Connection
    from sqlalchemy.orm import Session

    for owner in (Connection, Session):
        precede(owner, "close", _before_closing)


def _before_closing(db: Any) -> None:
    transaction = db.get_transaction()
    if transaction and transaction in _appended and transaction.is_active and not sys.exc_info()[0]:
        # An event that is dropped together with its objects, as before an error response, is not missing.
        changes = product((db, transaction), ("new", "dirty", "deleted", "_new", "_dirty", "_deleted"))
        if not any(getattr(owner, name, None) for owner, name in changes):
            warn_once(_DROPPED % _appended[transaction])
