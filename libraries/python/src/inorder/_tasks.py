"""Keeps the tasks that an asynchronous handler starts within its transaction."""

import asyncio
import inspect
import re
import traceback
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Any

from ._calls import Call
from ._pools import OTHER_LOOP, protect_pools

_TIMEOUT = 5
_LEFT = "The handler returned, but left {} running; await or cancel its tasks"


async def on_own_loop(handler: Awaitable[object], call: Call) -> object:
    """Finishes the tasks that the handler starts, and raises any error of theirs that it has not looked at."""
    tasks: list[asyncio.Task[Any]] = []

    def create_task(loop: asyncio.AbstractEventLoop, coroutine: Any, **options: Any) -> asyncio.Task[Any]:
        tasks.append(asyncio.Task(coroutine, loop=loop, **options))
        return tasks[-1]

    protect_pools()
    call.own_loop = asyncio.get_running_loop()
    call.own_loop.set_task_factory(create_task)
    try:
        result = await handler
    except Exception as error:
        # Libraries fail again while they clean up, so the cause can be anywhere in the chain.
        if re.search("a different (event )?loop|Event loop is closed", "".join(traceback.format_exception(error))):
            raise RuntimeError(OTHER_LOOP) from error
        raise
    await _finish(lambda: asyncio.all_tasks() - {asyncio.current_task()})
    _raise_unnoticed(tasks)
    return result


async def on_shared_loop(handler: Awaitable[object], db: Any) -> object:
    """Does the same for the tasks that have `db`, which could otherwise write in another event's transaction.

    The loop's other tasks belong to the application, or to libraries that keep them running.
    """
    earlier = asyncio.all_tasks()

    def using_db() -> set[asyncio.Task[Any]]:
        return {task for task in asyncio.all_tasks() - earlier if _has(task.get_coro(), db)}

    try:
        result = await handler
        _raise_unnoticed(await _finish(using_db))
        return result
    except BaseException:
        if left := using_db():  # `gather` leaves the others running when one fails.
            for task in left:
                task.cancel()
            await asyncio.wait(left, timeout=_TIMEOUT)
        raise


async def _finish(running: Callable[[], set[Any]]) -> list[asyncio.Task[Any]]:
    finished: list[asyncio.Task[Any]] = []
    while tasks := running():
        if pending := (await asyncio.wait(tasks, timeout=_TIMEOUT))[1]:
            raise RuntimeError(_LEFT.format(pending))
        finished += tasks
    return finished


def _raise_unnoticed(tasks: list[asyncio.Task[Any]]) -> None:
    for task in tasks:
        if task._log_traceback:  # asyncio has no public way to tell that an exception was never retrieved.
            task.result()


def _has(coroutine: Any, db: Any) -> bool:
    """Looks at the variables of a suspended call stack, and at their attributes, such as a repository's session."""
    if getattr(coroutine, "__qualname__", "") == "Connection._cancel":
        return False  # With this task, asyncpg cancels a statement.
    while inspect.iscoroutine(coroutine) and coroutine.cr_frame:
        for value in coroutine.cr_frame.f_locals.values():
            with suppress(AttributeError):
                if value is db or any(each is db for each in object.__getattribute__(value, "__dict__").values()):
                    return True
        coroutine = coroutine.cr_await
    return False
