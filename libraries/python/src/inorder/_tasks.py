"""Keeps the tasks and coroutines that a handler starts within its transaction."""

import asyncio
import re
import traceback
import warnings
from collections.abc import Awaitable, Callable
from functools import cache, partial
from typing import Any

from ._calls import Call, current_call, log, originating_call
from ._hooks import precede
from ._pools import OTHER_LOOP
from ._references import refers_to

TIMEOUT = 5
_LEFT = "The handler returned, but left {} running; await or cancel its tasks, and give others neither db nor its objects"
_UNNOTICED = "A task that the handler has not awaited raised {!r}; await it, or catch the error inside the task"
_NOT_AWAITED = "called {}() without await, so it never ran; await it"


@cache
def observe_coroutines() -> None:
    # CPython calls this as soon as it drops a coroutine that has not started, whatever the warning filters are.
    name = "_warn_unawaited_coroutine"
    setattr(warnings, name, partial(_warn_unawaited, getattr(warnings, name)))
    precede(vars(asyncio.tasks)["_GatheringFuture"], "__init__", _on_gather)


def _warn_unawaited(original: Callable[[Any], None], coroutine: Any) -> None:
    _on_dropped(coroutine)
    if coroutine.cr_origin:  # In debug mode, the message has the stack that created the coroutine.
        original(coroutine)
    else:  # The original would name this line in place of the application's.
        warnings.warn(f"coroutine '{coroutine.__qualname__}' was never awaited", RuntimeWarning, 2, coroutine)


def _on_gather(future: asyncio.Future[Any], *_: object) -> None:
    if call := current_call():
        call.gathers.append(future)


def _on_dropped(coroutine: Any) -> None:
    if call := originating_call():
        message = _NOT_AWAITED.format(coroutine.__qualname__)
        if not call.is_over and (call.must_await_all or refers_to(coroutine, call.db)):
            call.mistake = call.mistake or RuntimeError(f"The handler {message}")
        else:
            log.error("%s %s", call.name, message)


class _RecordingFactory:
    """Adds a loop's new tasks to the call that starts them. Its earlier task factory still creates them."""

    def __init__(self, earlier: Any) -> None:
        self._earlier = earlier

    def __getattr__(self, name: str) -> Any:
        return getattr(self._earlier, name)  # anyio recognises an eager factory by its code, and fails if it cannot.

    def __call__(self, loop: asyncio.AbstractEventLoop, coroutine: Any, **options: Any) -> Any:
        create = partial(self._earlier, loop) if self._earlier else partial(asyncio.Task, loop=loop)
        task = create(coroutine, **options)
        if call := current_call():
            call.tasks.append(task)
        return task


def _record_tasks() -> None:
    loop = asyncio.get_running_loop()
    if not isinstance(loop.get_task_factory(), _RecordingFactory):
        loop.set_task_factory(_RecordingFactory(loop.get_task_factory()))


async def on_own_loop(handler: Awaitable[object], call: Call) -> object:
    """Finishes the tasks that the handler starts, and raises any error of theirs that it has not looked at."""
    _record_tasks()
    call.own_loop = asyncio.get_running_loop()
    try:
        result = await handler
    except Exception as error:
        # Libraries fail again while they clean up, so the cause can be anywhere in the chain.
        if re.search("a different (event )?loop|Event loop is closed", "".join(traceback.format_exception(error))):
            raise RuntimeError(OTHER_LOOP) from error
        raise
    await _finish(lambda: asyncio.all_tasks() - {asyncio.current_task()})
    await _raise_unnoticed(call)
    return result


async def on_shared_loop(handler: Awaitable[object], call: Call, db: Any) -> object:
    """Does the same, but waits only for the tasks that have `db`, which could write in another event's transaction.

    Libraries keep some of the others running.
    """

    def using_db() -> set[asyncio.Task[Any]]:
        return {task for task in call.tasks if not task.done() and refers_to(task.get_coro(), db)}

    _record_tasks()
    try:
        result = await handler
        await _finish(using_db)
        await _raise_unnoticed(call)
        return result
    except BaseException:
        if left := using_db():  # `gather` leaves the others running when one fails.
            for task in left:
                task.cancel()
            await asyncio.wait(left, timeout=TIMEOUT)
        raise


async def _finish(running: Callable[[], set[Any]]) -> None:
    while tasks := running():
        if pending := (await asyncio.wait(tasks, timeout=TIMEOUT))[1]:
            raise RuntimeError(_LEFT.format(pending))


async def _raise_unnoticed(call: Call) -> None:
    if any(task._log_traceback for task in call.tasks):
        await asyncio.sleep(0)  # A done callback, which may look at the error, runs in the loop's next iteration.
    for task in (*call.tasks, *call.gathers):
        # asyncio has no public way to tell that an exception was never retrieved. A cancelled gather has one too.
        if task._log_traceback and not isinstance(error := task.exception(), asyncio.CancelledError):
            raise RuntimeError(_UNNOTICED.format(error)) from error
