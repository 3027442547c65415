"""Observes what a handler does with SQLAlchemy's and Django's other connections. Other code is left alone."""

import re
import sys
from functools import cache
from typing import Any

from ._calls import current_call
from ._pools import precede

_WRITE = re.compile(
    r"(?:\s|/\*[^*]*\*/|--[^\n]*\n)*(?:WITH\b[^']*?[()]\s*)?(?:INSERT\s+INTO|UPDATE|DELETE\s+FROM|MERGE\s+INTO|TRUNCATE)\s",
    re.IGNORECASE,
)


def observe_frameworks() -> None:
    """Covers those that are imported by now. Call it before other threads start: SQLAlchemy may be calling listeners."""
    if "sqlalchemy" in sys.modules:
        _listen_to_sqlalchemy()
    if "django.db" in sys.modules:
        _observe_django()


@cache
def _observe_django() -> None:
    """Django's execute_wrappers would miss the connections that other threads have already opened."""
    from django.db.backends.base.base import BaseDatabaseWrapper
    from django.db.backends.utils import CursorWrapper

    precede(CursorWrapper, "_execute_with_wrappers", _before_django_statement)
    precede(BaseDatabaseWrapper, "on_commit", _note_django_write)  # Elsewhere, a hook would run in every attempt.


def _before_django_statement(cursor: Any, sql: object, *_: object) -> None:
    if current_call() and isinstance(sql, str) and _WRITE.match(sql):
        _note_django_write(cursor.db)


def _note_django_write(db: Any, *_: object) -> None:
    if call := current_call():
        call.note_write(db.connection, "Django", str(db.settings_dict["NAME"]))


@cache
def _listen_to_sqlalchemy() -> None:
    from sqlalchemy import event
    from sqlalchemy.engine import Engine

    event.listen(Engine, "before_cursor_execute", _before_sqlalchemy_statement)


def _before_sqlalchemy_statement(connection: Any, cursor: Any, sql: str, *_: object) -> None:
    if (call := current_call()) and _WRITE.match(sql):
        call.note_write(connection.connection.driver_connection, "SQLAlchemy", str(connection.engine.url.database))
