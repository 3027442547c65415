"""Keeps a handler that runs on a loop of its own away from the application's pools of asyncpg connections.

Such a connection works only on the loop that opened it. On another, it is left in a transaction that never commits, or
crashes the process. No event precedes a pool's ping, so the check precedes the pool's method.
"""

import asyncio
import sys
from functools import cache
from typing import Any
from weakref import WeakKeyDictionary

from ._calls import current_call
from ._hooks import precede

OTHER_LOOP = (
    "The handler uses a connection or client of the application's event loop, but runs on a loop of its own."
    " Use inorder.AsyncWorker, or receive_async for webhooks, and pass your async_sessionmaker or pool as connect"
)
_is_applications: WeakKeyDictionary[Any, bool] = WeakKeyDictionary()  # by SQLAlchemy's pool


def protect_pools() -> None:
    if sys.modules.get("asyncpg"):
        _protect_asyncpg()
    if sys.modules.get("sqlalchemy.ext.asyncio"):
        _protect_sqlalchemy()


@cache
def _protect_asyncpg() -> None:
    from asyncpg import Pool

    precede(Pool, "acquire", _check_asyncpg_pool)


@cache
def _protect_sqlalchemy() -> None:
    from sqlalchemy import event
    from sqlalchemy.pool import AsyncAdaptedQueuePool, Pool

    precede(AsyncAdaptedQueuePool, "connect", _check_sqlalchemy_pool)
    event.listen(Pool, "checkin", _close_connection_of_ending_loop)


def _check_asyncpg_pool(pool: Any) -> None:
    if (call := current_call()) and call.is_on_own_loop() and pool._loop is not asyncio.get_running_loop():
        call.refuse(OTHER_LOOP)


def _check_sqlalchemy_pool(pool: Any) -> None:
    if getattr(pool._dialect, "driver", None) != "asyncpg":
        return
    if not ((call := current_call()) and call.is_on_own_loop()):
        _is_applications[pool] = True
    elif _is_applications.setdefault(pool, pool.checkedin() + pool.checkedout() > 0):
        call.refuse(OTHER_LOOP)


def _close_connection_of_ending_loop(dbapi_connection: Any, record: Any) -> None:
    """A pool that only handlers have used so far must not keep it."""
    call, loop = current_call(), asyncio._get_running_loop()
    if call and call.is_on_own_loop() and getattr(record.driver_connection, "_loop", None) is loop:
        record.invalidate()
