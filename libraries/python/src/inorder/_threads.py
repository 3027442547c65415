"""Keeps the threads and executor jobs that a blocking handler starts with `db` within its transaction."""

import time
from collections.abc import Iterator
from concurrent.futures import Future
from concurrent.futures import thread as executors
from contextlib import contextmanager
from functools import cache
from threading import Thread
from typing import Any

from ._calls import Call, current_call
from ._hooks import precede
from ._references import refers_to
from ._tasks import TIMEOUT

_LEFT = "The handler returned, but left a thread running with db; join the thread, or wait for its future's result()"
_UNNOTICED = "A job that the handler has not waited for raised {!r}; wait for its future's result()"


@cache
def _observe_threads() -> None:
    precede(Thread, "start", _record)
    precede(getattr(executors, "_WorkItem", None), "__init__", lambda _, *job: _record(*job))


def _record(runner: Thread | Future[Any], *work: object) -> None:
    if call := current_call():
        call.threads.append((runner, work or vars(runner)))


@contextmanager
def finishing_threads(call: Call) -> Iterator[None]:
    """Waits for them even after a failure. A pool's connection would take their writes into its next transaction."""

    def using_db() -> list[Thread | Future[Any]]:
        return [runner for runner, work in call.threads if _is_running(runner) and refers_to(work, call.db)]

    _observe_threads()
    try:
        yield
    finally:
        left, deadline = set[Thread | Future[Any]](), time.monotonic() + TIMEOUT
        while (running := using_db()) and time.monotonic() < deadline:
            left.update(running)
            time.sleep(0.005)
        call.threads = []
    if running:
        raise RuntimeError(_LEFT)
    for job in left:
        if isinstance(job, Future) and job.done() and not job.cancelled() and (error := job.exception()):
            raise RuntimeError(_UNNOTICED.format(error)) from error


def _is_running(runner: Thread | Future[Any]) -> bool:
    return runner.is_alive() if isinstance(runner, Thread) else not runner.done()
