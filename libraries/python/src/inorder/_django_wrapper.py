"""Shows a handler's statements on Django's connections, by an execute wrapper."""

import re
import sys
from collections.abc import Callable
from functools import cache
from typing import Any
from weakref import WeakSet

from ._calls import WRITE, current_call

_SETTING = re.compile(r"^\s*SET\s+(?!LOCAL|CONSTRAINTS)|set_config\((?![^;]*,\s*true\s*\))", re.IGNORECASE)

# The connections on which a handler has changed a setting for the rest of the session.
reconfigured: WeakSet[Any] = WeakSet()


def uses_django() -> bool:
    return bool(sys.modules.get("django.db")) and sys.modules["django.conf"].settings.configured


def wrap_django_connections() -> None:
    """Covers the connections of this thread, and those that any thread opens from now on."""
    from django.db import connections

    _wrap_new_connections()
    for connection in connections.all(initialized_only=True):
        _wrap(connection)


@cache
def _wrap_new_connections() -> None:
    from django.db.backends.signals import connection_created

    connection_created.connect(_wrap)


def _wrap(connection: Any, **_: object) -> None:
    if _check not in connection.execute_wrappers:
        connection.execute_wrappers.insert(0, _check)  # The end of an execute_wrapper block removes the last one.


def _check(execute: Callable[..., object], sql: object, values: object, many: bool, context: dict[str, Any]) -> object:
    if (call := current_call()) and isinstance(sql, str):
        db = context["connection"]
        if WRITE.match(sql):
            call.check_write(db.connection, "Django", str(db.settings_dict["NAME"]))
        if _SETTING.search(sql):
            reconfigured.add(db)
    return execute(sql, values, many, context)
