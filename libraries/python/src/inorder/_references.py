"""Finds out whether work that a handler has started can reach its `db`."""

import asyncio
import gc
import threading
from contextvars import Context
from types import CoroutineType, FrameType, FunctionType, ModuleType
from typing import Any

from ._late import sync_db

_DEPTH = 8
_SHARED = (type, ModuleType, FrameType, Context, asyncio.AbstractEventLoop, asyncio.Future)  # These lead everywhere.
_KEEPERS = [("asyncpg.pool", "Pool"), ("inorder._watchdog", "Watchdog")]  # These have db, but give it to no one.


def refers_to(work: Any, db: Any, *, on_other_thread: bool = False) -> bool:
    """Follows the references of a suspended call stack or of arguments, as through a decorator or a repository."""
    if getattr(work, "__qualname__", "") == "Connection._cancel":
        return False  # With this task, asyncpg cancels a statement.
    seen, found = set(), [work]
    for _ in range(_DEPTH):
        level, found = found, []
        for value in level:
            kind = type(value)  # isinstance would make a lazy proxy load its object.
            if value is db or (_is_orm_state(kind) and value.session is sync_db(db)):
                return True
            if id(value) in seen or issubclass(kind, _SHARED) or _hides_db(kind, on_other_thread):
                continue
            seen.add(id(value))
            if kind is CoroutineType:  # The depth of the stack does not count.
                level += [value.cr_await, *(value.cr_frame.f_locals.values() if value.cr_frame else ())]
            else:
                found += (value.__closure__ or ()) if kind is FunctionType else gc.get_referents(value)
    return False


def _hides_db(kind: type, on_other_thread: bool) -> bool:
    """A scoped session gives each thread a session of its own."""
    return (on_other_thread and kind is threading.local) or (getattr(kind, "__module__", None), kind.__name__) in _KEEPERS


def _is_orm_state(kind: type) -> bool:
    """A change to an object of SQLAlchemy is a write in its session, which the object knows only by an ID."""
    return kind.__name__ == "InstanceState" and kind.__module__ == "sqlalchemy.orm.state"
