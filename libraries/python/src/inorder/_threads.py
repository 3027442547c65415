"""Keeps the threads and executor jobs that a handler starts with `db` within its transaction."""

import asyncio
import sys
import time
from collections.abc import Callable
from concurrent.futures import Future
from concurrent.futures import thread as executors
from functools import cache, partial
from threading import Thread, current_thread
from typing import Any

from ._calls import Call, starters, writing_call
from ._hooks import precede
from ._references import refers_to
from ._tasks import TIMEOUT

_POLL = 0.005
_LEFT = (
    "The handler returned, but left a thread running with db or an object of its session; join the thread, wait for its"
    " future's result, or pass it plain values"
)
_UNNOTICED = "A job that the handler has not waited for raised {!r}; wait for its future's result"
_UNCAUGHT = "A thread that the handler has started with db raised {!r}"


@cache
def observe_threads() -> None:
    job = getattr(executors, "_WorkItem", None)
    precede(Thread, "start", _on_thread)
    precede(job, "__init__", _on_job)
    for name in ("result", "exception"):
        precede(Future, name, lambda future, *_: setattr(future, "_inorder_is_noticed", True))
    precede(asyncio.futures, "_chain_future", _on_chained)
    precede(job, "run", lambda item, *_: starters.update({current_thread(): starters.get(item.future)}))


def _on_thread(thread: Thread) -> None:
    if type(thread).__module__.startswith("anyio."):
        return  # It also serves the application, and runs each job in the context of its caller.
    if (call := writing_call()) and not call.is_over:
        members = vars(thread)
        starters[thread] = call
        call.threads.append([thread, [members, *members.values()]])  # A thread drops its arguments when it ends.
        if report := members.get("_invoke_excepthook"):  # Applications and test runners replace the public hook.
            members["_invoke_excepthook"] = partial(_on_uncaught, report)


def _on_job(_: object, future: Future[Any], *work: object) -> None:
    if (call := writing_call()) and not call.is_over:
        starters[future] = call
        call.threads.append(entry := [future, work])
        future.add_done_callback(partial(_on_done, entry))


def _on_done(entry: list[Any], future: Future[Any]) -> None:
    """A handler may pass more data through its jobs than fits in memory."""
    if not future._exception:
        entry[:] = None, None


def _on_chained(future: Any, copy: object) -> None:
    """`run_in_executor` retrieves a job's error only to copy it to the future that it returns."""
    if future in starters:
        future._inorder_copy = copy


def _is_noticed(job: Future[Any]) -> bool:
    return hasattr(job, "_inorder_is_noticed") and not getattr(vars(job).get("_inorder_copy"), "_log_traceback", False)


def _on_uncaught(report: Callable[[Thread], None], thread: Thread) -> None:
    """Even `join` does not raise a thread's error, so the event would commit without the rest of its writes."""
    call, error = starters.get(thread), sys.exc_info()[1]
    if call and isinstance(error, Exception) and any(it is thread and _has_db(work, call) for it, work in call.threads):
        call.mistake = call.mistake or RuntimeError(_UNCAUGHT.format(error))
    report(thread)


async def finish_threads(call: Call) -> RuntimeError | None:
    """Waits for those that have `db`, and returns why the event must fail. It suspends only on the application's loop."""

    def using_db() -> list[Thread | Future[Any]]:
        return [runner for runner, work in call.threads if runner and _is_running(runner) and _has_db(work, call)]

    left, deadline = set[Thread | Future[Any]](), time.monotonic() + TIMEOUT
    while (running := using_db()) and time.monotonic() < deadline:
        left.update(running)
        if call.blocked_thread:
            time.sleep(_POLL)  # noqa: ASYNC251 - No event loop runs a blocking handler.
        else:
            await asyncio.sleep(_POLL)
    if running:
        return RuntimeError(_LEFT)
    for job, work in call.threads:
        if isinstance(job, Future) and job._exception and (job in left or not _is_noticed(job)) and _has_db(work, call):
            return RuntimeError(_UNNOTICED.format(job._exception))
    return None


def _is_running(runner: Thread | Future[Any]) -> bool:
    return runner.is_alive() if isinstance(runner, Thread) else not runner.done()


def _has_db(work: object, call: Call) -> bool:
    return refers_to(work, call.db, on_other_thread=True)
