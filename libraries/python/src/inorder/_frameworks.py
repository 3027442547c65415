"""Observes what a handler does with SQLAlchemy's and Django's other connections. Other code is left alone."""

import asyncio
import re
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import cache
from typing import Any

from ._calls import Call, current_call

_WRITE = re.compile(
    r"(?:\s|/\*[^*]*\*/|--[^\n]*\n)*(?:WITH\b[^']*?[()]\s*)?(?:INSERT\s+INTO|UPDATE|DELETE\s+FROM|MERGE\s+INTO|TRUNCATE)\s",
    re.IGNORECASE,
)


def observe_sqlalchemy() -> None:
    """Call it before other threads start, if possible: SQLAlchemy cannot add a listener while it calls others."""
    if "sqlalchemy" in sys.modules:
        _listen_to_sqlalchemy()


@contextmanager
def observing(call: Call) -> Iterator[None]:
    """Covers the frameworks that the application has imported by now."""
    observe_sqlalchemy()
    with ExitStack() as stack:
        if "django.db" in sys.modules and sys.modules["django.conf"].settings.configured:
            from django.db import connections
            from django.db.backends.signals import connection_created

            connection_created.connect(_observe_django)  # for other threads
            for connection in {connections["default"], *connections.all(initialized_only=True)}:
                _observe_django(connection)
                if not connection.in_atomic_block and not asyncio._get_running_loop():
                    stack.enter_context(_observing_hooks(connection, call))
        yield


@contextmanager
def _observing_hooks(db: Any, call: Call) -> Iterator[None]:
    """Outside the event's transaction, a hook of on_commit runs before the event commits, and in every attempt."""
    on_commit = db.on_commit

    def observed(*arguments: Any, **options: Any) -> None:
        call.note_write(db.connection, "Django", str(db.settings_dict["NAME"]))
        on_commit(*arguments, **options)

    db.on_commit = observed
    try:
        yield
    finally:
        vars(db).pop("on_commit", None)


def _observe_django(connection: Any, **_: object) -> None:
    if _before_django_statement not in connection.execute_wrappers:
        connection.execute_wrappers.insert(0, _before_django_statement)  # `execute_wrapper` removes the last one.


def _before_django_statement(execute: Callable[..., Any], sql: Any, params: Any, many: bool, context: Any) -> Any:
    if (call := current_call()) and isinstance(sql, str) and _WRITE.match(sql):
        db = context["connection"]
        call.note_write(db.connection, "Django", str(db.settings_dict["NAME"]))
    return execute(sql, params, many, context)


@cache
def _listen_to_sqlalchemy() -> None:
    from sqlalchemy import event
    from sqlalchemy.engine import Engine

    event.listen(Engine, "before_cursor_execute", _before_sqlalchemy_statement)


def _before_sqlalchemy_statement(connection: Any, cursor: Any, sql: str, *_: object) -> None:
    if (call := current_call()) and _WRITE.match(sql):
        call.note_write(connection.connection.driver_connection, "SQLAlchemy", str(connection.engine.url.database))
