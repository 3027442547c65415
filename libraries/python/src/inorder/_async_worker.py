import asyncio
import inspect
from collections.abc import Callable, Coroutine, Iterator
from contextlib import AbstractAsyncContextManager, closing, contextmanager, suppress
from typing import Any, Self, Unpack

from ._base_worker import BaseWorker, Job, Run
from ._calls import log
from ._connections import connections_to
from ._events import Event
from ._settings import Settings
from ._transactions import T

_ROLLBACK_TIMEOUT = 5


class AsyncWorker(BaseWorker):
    """Does what `Worker` does on the caller's event loop, with an asynchronous connection or session as `db`."""

    _is_async = True

    def __init__(
        self,
        database_url: str,
        subscription: str,
        *,
        connect: Callable[[], AbstractAsyncContextManager[Any]] | None = None,
        **settings: Unpack[Settings],
    ) -> None:
        super().__init__(connections_to(database_url, is_async=True), subscription, connect, **settings)
        self._loop: asyncio.AbstractEventLoop | None = None
        self._is_cancelling = False

    async def subscribe(self) -> None:
        """Subscribes to the handlers' kinds before it returns, whereas a start does that in the background."""
        await self._subscribe_now()

    async def run(self) -> None:
        """Handles events until `stop`, or until the task is cancelled. It handles no signals."""
        async with self:
            while not await self._wait(self._run.stopping, 3600):
                pass

    def stop(self) -> None:
        """Starts no further transaction, and returns at once. Any thread may call it."""
        if self._loop and self._loop is not asyncio._get_running_loop():
            self._loop.call_soon_threadsafe(self._set_flags)
        else:
            self._set_flags()

    def _set_flags(self) -> None:
        self._run.stopping.set()
        self._run.woken.set()

    async def __aenter__(self) -> Self:
        """Handles events in the background until the block ends."""
        self._start()
        self._loop, self._is_cancelling = asyncio.get_running_loop(), False
        return self

    async def __aexit__(self, *error: object) -> None:
        self._set_flags()
        try:
            working = [task for job, task in self._run.jobs if job == self._work]
            if (await asyncio.wait(working, timeout=self._settings["shutdown_timeout"]))[1]:
                log.warning("%s: a handler is still running, and is cancelled and rolled back", self.subscription)
        finally:
            await self._cancel()

    async def _cancel(self) -> None:
        self._is_cancelling = True
        self._watchdog.revoke_all()  # A handler may catch its cancellation, and return without having done its work.
        tasks = [task for _, task in self._run.jobs]
        try:
            for task in tasks:
                task.cancel()
            await asyncio.wait(tasks, timeout=_ROLLBACK_TIMEOUT)
        finally:
            self._watchdog.cut_all()  # A handler that ignores its cancellation must not keep its locks.
            self._is_running, self._loop = False, None
            await self._own.close()

    async def _handle_once(self, take: str, /, **values: object) -> list[Event[Any]]:
        """Runs one transaction in this task. `take` selects the columns of take_with_context and replay_of."""
        return await self._transact_once(take, values)

    def _check(self, handler: Callable[..., object]) -> None:
        if not any(map(inspect.iscoroutinefunction, (handler, inspect.unwrap(handler), type(handler).__call__))):
            raise TypeError(f"{handler} must be an async def. It would block the loop, so use Worker otherwise")

    def _is_interruption(self, error: BaseException) -> bool:
        # A handler also gets CancelledError from a task that it awaits, which only fails its event.
        if isinstance(error, asyncio.CancelledError) and (task := asyncio.current_task()) and task.cancelling():
            return True
        return self._is_cancelling or isinstance(error, KeyboardInterrupt | GeneratorExit)

    def _new_run(self) -> Run:
        return Run(asyncio.Event(), asyncio.Event())

    def _spawn(self, job: Job, run: Run) -> asyncio.Task[None]:
        return asyncio.create_task(job(run), name=f"inorder {self.subscription}")

    async def _isolated(self, work: Coroutine[Any, Any, T]) -> T:
        async def outcome() -> T | BaseException:
            try:
                return await work
            except BaseException as error:  # noqa: BLE001 - a SystemExit that left the task would end the loop
                return error

        with closing(work):  # The task may be cancelled before it starts.
            if isinstance(result := await asyncio.create_task(outcome()), BaseException):
                raise result
        return result

    def _canceller(self) -> Callable[[], object]:
        return task.cancel if (task := asyncio.current_task()) else super()._canceller()

    async def _wait(self, flag: Any, seconds: float) -> bool:
        if seconds:
            with suppress(TimeoutError):
                await asyncio.wait_for(flag.wait(), seconds)
        return bool(flag.is_set())

    @contextmanager
    def _timer(self, seconds: float, action: Callable[[], None]) -> Iterator[None]:
        timer = asyncio.get_running_loop().call_later(seconds, action)
        try:
            yield
        finally:
            timer.cancel()
