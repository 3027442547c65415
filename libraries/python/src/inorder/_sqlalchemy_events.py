"""Refuses the mistakes that SQLAlchemy's events show. It never imports SQLAlchemy before the application has."""

import asyncio
import sys
from functools import cache
from typing import Any

from ._calls import WRITE, current_call

_DROPPED = (
    "The event {} was rolled back, because its session was closed without a commit. Append before the commit that saves"
    " your rows, and not after it or in a background task. Call rollback() if you do not want the event"
)
_OTHER_LOOP = (
    "The handler uses an engine of the application's event loop, but runs on a loop of its own."
    " Use inorder.AsyncWorker, or receive_async for webhooks, and pass your async_sessionmaker as connect"
)
# The keys in the `info` of a session, and of a pooled connection.
_HAS_COMMITTED, _HAS_WRITTEN, _APPENDED = "inorder_has_committed", "inorder_has_written", "inorder_appended"
_LOOP = "inorder_loop"


def listen_to_sqlalchemy() -> None:
    """Call it before other threads start, because SQLAlchemy may be calling listeners."""
    if sys.modules.get("sqlalchemy"):
        _listen()


@cache
def _listen() -> None:
    from sqlalchemy import event
    from sqlalchemy.engine import Engine
    from sqlalchemy.orm import Session
    from sqlalchemy.pool import Pool

    event.listen(Engine, "before_cursor_execute", _before_statement)
    event.listen(Pool, "connect", _on_connect)
    event.listen(Pool, "checkout", _on_checkout)
    event.listen(Pool, "checkin", _on_checkin)
    event.listen(Session, "transient_to_pending", _on_added)
    event.listen(Session, "after_flush", lambda session, _: _note_write(session))
    event.listen(Session, "do_orm_execute", lambda state: None if state.is_select else _note_write(state.session))
    event.listen(Session, "after_commit", lambda session: _on_decided(session, is_commit=True))
    event.listen(Session, "after_rollback", lambda session: _on_decided(session, is_commit=False))
    event.listen(Session, "after_transaction_end", _on_transaction_end)


def _before_statement(connection: Any, cursor: Any, sql: str, *_: object) -> None:
    if (call := current_call()) and WRITE.match(sql):
        call.check_write(connection.connection.driver_connection, "SQLAlchemy")


def _on_added(session: Any, instance: object) -> None:
    """An object that is added to another session and never flushed would be lost without a statement."""
    _note_write(session)
    if (call := current_call()) and session is not getattr(call.db, "sync_session", call.db):
        from sqlalchemy.exc import UnboundExecutionError

        try:
            bind = session.get_bind(type(instance))
        except UnboundExecutionError:
            return
        if bind is bind.engine:  # A session on a connection may be in the event's transaction.
            call.check_write(None, "SQLAlchemy")


def _ending_loop(record: Any) -> asyncio.AbstractEventLoop | None:
    """Returns the running loop if it ends with a handler's call, and the connection is one of asyncpg.

    That works only on the loop that opened it. On another, it is left in a transaction that never commits.
    """
    is_asyncpg = type(record.driver_connection).__module__.startswith("asyncpg.")
    return asyncio.get_running_loop() if is_asyncpg and (call := current_call()) and call.is_on_own_loop() else None


def _on_connect(_: object, record: Any) -> None:
    if loop := _ending_loop(record):
        record.info[_LOOP] = loop


def _on_checkout(_: object, record: Any, __: object) -> None:
    if (call := current_call()) and _ending_loop(record) not in (None, record.info.get(_LOOP)):
        call.refuse(_OTHER_LOOP)


def _on_checkin(connection: object, record: Any) -> None:
    if connection and _LOOP in record.info:
        record.invalidate()


def note_append(db: Any, kind: str) -> None:
    """After its commit, a session begins the next transaction by itself, and closing it rolls that back."""
    session = getattr(db, "sync_session", db)
    if not _listen.cache_info().currsize:
        _listen()
        getattr(session, "info", {})[_HAS_COMMITTED] = True  # The listeners have missed its past.
    # A savepoint may be rolled back on purpose, and a session on a connection leaves the commit to that.
    if hasattr(session, "flush") and not (session.in_nested_transaction() or hasattr(session.bind, "in_transaction")):
        session.info[_APPENDED] = kind
        if session.new or session.dirty or session.deleted:
            _note_write(session)


def _note_write(session: Any) -> None:
    session.info[_HAS_WRITTEN] = True


def _on_decided(session: Any, *, is_commit: bool) -> None:
    if not session.in_nested_transaction():
        session.info.pop(_APPENDED, None)
        session.info[_HAS_COMMITTED] = is_commit


def _on_transaction_end(session: Any, transaction: Any) -> None:
    if not transaction.parent:
        kind, has_written = session.info.pop(_APPENDED, None), session.info.pop(_HAS_WRITTEN, False)
        # An event that is dropped together with its rows, as before an error response, is not missing.
        if kind and session.info.get(_HAS_COMMITTED) and not (has_written or sys.exception()):
            raise RuntimeError(_DROPPED.format(kind))
