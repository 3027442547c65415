import inspect
import signal
import threading
import time
from collections.abc import Callable, Coroutine, Iterator, Sequence
from contextlib import AbstractContextManager, ExitStack, contextmanager, suppress
from contextvars import copy_context
from typing import Any, Self, Unpack

from ._awaiting import finish
from ._base_worker import BaseWorker, Job, Run
from ._calls import log
from ._connections import connections_to
from ._events import Event
from ._handlers import NEEDS_LOOP
from ._settings import Settings
from ._transactions import T


class ThreadWorker(BaseWorker):
    """Runs a worker's jobs on threads."""

    _is_async = False

    def subscribe(self) -> None:
        """Subscribes to the handlers' kinds before it returns, whereas a start does that in the background."""
        finish(self._subscribe_now())

    def run(self) -> None:
        """Handles events until SIGTERM, SIGINT or `stop`. Call it on the main thread."""
        run_all([self])

    def stop(self) -> None:
        """Starts no further transaction, and returns at once."""
        self._run.stopping.set()
        self._run.woken.set()

    def __enter__(self) -> Self:
        """Handles events in the background until the block ends."""
        self._start()
        return self

    def __exit__(self, *error: object) -> None:
        self.stop()
        deadline = time.monotonic() + self._settings["shutdown_timeout"]
        for _, thread in self._run.jobs:
            thread.join(max(0, deadline - time.monotonic()))
        if any(job == self._work and thread.is_alive() for job, thread in self._run.jobs):
            log.warning("%s: a handler is still running, and rolls back if the process exits", self.subscription)
        finish(self._own.close())
        self._is_running = False

    def _handle_once(self, take: str, /, **values: object) -> list[Event[Any]]:
        """Runs one transaction on this thread. `take` selects the columns of take_with_context and replay_of."""
        return finish(self._transact_once(take, values))

    def _new_run(self) -> Run:
        return Run(threading.Event(), threading.Event())

    def _spawn(self, job: Job, run: Run) -> threading.Thread:
        thread = threading.Thread(target=self._run_job, args=(job, run), daemon=True)
        thread.start()
        return thread

    def _run_job(self, job: Job, run: Run) -> None:
        finish(job(run))

    async def _isolated(self, work: Coroutine[Any, Any, T]) -> T:
        return copy_context().run(finish, work)

    async def _wait(self, flag: threading.Event, seconds: float) -> bool:
        return flag.wait(seconds)

    @contextmanager
    def _timer(self, seconds: float, action: Callable[[], None]) -> Iterator[None]:
        timer = threading.Timer(seconds, action)
        timer.start()
        try:
            yield
        finally:
            timer.cancel()


class Worker(ThreadWorker):
    """Handles a subscription's events, in order within each flow. What a handler writes through `db` happens once."""

    def __init__(
        self,
        database_url: str,
        subscription: str,
        *,
        connect: Callable[[], AbstractContextManager[Any]] | None = None,
        **settings: Unpack[Settings],
    ) -> None:
        super().__init__(connections_to(database_url, is_async=False), subscription, connect, **settings)

    def _check(self, handler: Callable[..., object]) -> None:
        if inspect.iscoroutinefunction(handler) or inspect.iscoroutinefunction(type(handler).__call__):
            raise TypeError(f"{handler} {NEEDS_LOOP}")


def run_all(workers: Sequence[ThreadWorker]) -> None:
    """Runs the workers until SIGTERM, SIGINT or the `stop` of one of them."""
    if threading.current_thread() is not threading.main_thread():
        raise ValueError("run() handles signals, so it needs the main thread. Use `with worker:` elsewhere")
    previous = signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        with ExitStack() as running:
            for worker in workers:
                running.enter_context(worker)
            with suppress(KeyboardInterrupt):
                while not any(worker._run.stopping.is_set() for worker in workers):
                    time.sleep(0.1)
            for worker in workers:
                worker.stop()
    finally:
        signal.signal(signal.SIGTERM, previous)
