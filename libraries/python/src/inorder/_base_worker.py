"""What a worker does, whether its jobs run on threads or as tasks."""

import asyncio
import threading
import time
from abc import abstractmethod
from collections.abc import Callable, Coroutine
from contextlib import AbstractContextManager, suppress
from dataclasses import dataclass, field
from functools import partial
from typing import Any, Unpack

from ._calls import Call, log
from ._connections import Connections
from ._driver import Native
from ._events import Event
from ._settings import Settings, checked
from ._sql import query, sqlstate
from ._sqlalchemy_events import listen_to_sqlalchemy
from ._transactions import SERIALIZATION_FAILURE, Revoked, Transactions
from ._watchdog import MARK, RESPONSE_TIMEOUT, Lease, Watchdog

_MAY_CALL = "SELECT has_function_privilege(to_regprocedure(:function), 'EXECUTE')"
# The setting says that this worker renews its kinds, so that those which no worker has any more are removed.
_SUBSCRIBE = f"SELECT {{}}.subscribe(:name, :kinds{{}}) FROM {MARK}, set_config('inorder.worker', :state, true)"
_CHECK_KINDS = f"SELECT {{}}.check_kinds(:name, :kinds) FROM {MARK}"
_NO_SUBSCRIPTION = "42704"
_SUBSCRIBE_TIMEOUT = 60
_LISTEN_INTERVAL = 5
_ABANDONED_LIMIT = 256
_NO_RESPONSE = f"subscribe got no response in {_SUBSCRIBE_TIMEOUT} s; it waits for a lock, or its session is lost"
_LOST = "A statement or a commit got no response in time; a proxy may have lost its session"
_NO_CONNECTION = f"connect has not returned for {RESPONSE_TIMEOUT} s; its pool is exhausted, or checks a lost connection"
_TOO_SLOW = (
    "The handler did not finish within its time_limit of {} s. It is slow or hangs, waits for a connection of a pool that"
    " is used up, or has lost its session"
)
_DJANGO_WRITE = (
    "Django's connection is not in the event's transaction, so a retry or a crash would repeat this write."
    " Use inorder.django.Worker, or write through the handler's db"
)

Flag = threading.Event | asyncio.Event
Job = Callable[["Run"], Coroutine[Any, Any, None]]


@dataclass
class Run:
    """A worker from one start to its stop. A job that outlives the stop does not join the next run."""

    stopping: Flag
    woken: Flag
    jobs: list[tuple[Job, Any]] = field(default_factory=list)  # each with its thread or task
    abandoned: int = 0  # the jobs that have exceeded a time limit, and have not yet returned
    overdue: list[Event[Any]] = field(default_factory=list)  # their events, whose failure another job records


def _log_notice(message: str) -> None:
    log.warning("%s", message)


class BaseWorker(Transactions):
    def __init__(
        self, own: Connections, subscription: str, connect: Callable[[], Any] | None, **settings: Unpack[Settings]
    ) -> None:
        super().__init__(subscription)
        self._settings = checked(settings, connect)
        self._own, self._connect = own, connect or own
        self._watchdog = Watchdog(own, self._timer)
        self._run = self._new_run()
        self._subscribing = threading.Lock()
        self._must_subscribe, self._subscribed_at = True, 0.0
        self._unreached: RuntimeError | None = None  # It names the handlers that no event can reach.

    @abstractmethod
    def _new_run(self) -> Run: ...

    @abstractmethod
    def _spawn(self, job: Job, run: Run) -> Any:
        """Returns the thread or task that runs the job."""

    @abstractmethod
    async def _wait(self, flag: Any, seconds: float) -> bool:
        """Returns whether the flag is set within that time."""

    @abstractmethod
    def _timer(self, seconds: float, action: Callable[[], None]) -> AbstractContextManager[None]:
        """Runs the action if the block takes that long."""

    def _canceller(self) -> Callable[[], object]:
        """Returns a function that interrupts the caller, if that is possible."""
        return lambda: None

    def _start(self) -> None:
        if not self._routes or self._is_running:
            raise RuntimeError("A worker needs a handler, and cannot start while it is running")
        if self._run.jobs:
            self._run = self._new_run()
        self._is_running, self._must_subscribe, self._subscribed_at = True, True, 0.0
        self.outage = None
        listen_to_sqlalchemy()
        for job in [self._listen, self._watch] + [self._work] * self._settings["concurrency"]:
            self._run.jobs.append((job, self._spawn(job, self._run)))

    async def _work(self, run: Run) -> None:
        backoff = 0.0
        while not await self._wait(run.stopping, backoff):
            try:
                run.woken.clear()
                await self._fail_overdue(run)
                if self._must_subscribe and not await self._subscribe():
                    backoff = 0.05
                    continue
                is_idle = not await self._handle_batch()
                # This renews the kinds, and a pooler can hide a restore or a failover.
                if time.monotonic() > self._subscribed_at + (5 if self._unreached else 60):
                    await self._subscribe()
                if self.outage and self.outage is not self._unreached:
                    log.warning("%s: takes events again", self.subscription)
                self.outage, backoff = self._unreached, 0
                if is_idle and not run.stopping.is_set():
                    await self._wait(run.woken, self._settings["poll_interval"])
            except Revoked:
                run.abandoned -= 1
                if run.abandoned < _ABANDONED_LIMIT:
                    return
            except Exception as error:  # noqa: BLE001 - every outage is retried
                self._report(error)
                backoff = min(max(2 * backoff, 0.1), 5)

    def _report(self, error: BaseException) -> None:
        if str(error) != str(self.outage):
            log.error("%s: cannot take events, and will retry: %s", self.subscription, f"{type(error).__name__}: {error}")
        # An outage may be a restore, which undoes kinds. A missing subscription alone was deleted on purpose.
        self._must_subscribe |= not (self._subscribed_at and sqlstate(error) == _NO_SUBSCRIPTION)
        self.outage = error

    def _report_loss(self, _: Lease) -> None:
        self._report(ConnectionError(_LOST))

    async def _subscribe(self) -> bool:
        """Returns False if another job is doing it."""
        if not self._subscribing.acquire(blocking=False):
            return False
        try:
            async with self._own.single() as own:
                own.on_notice(_log_notice)
                with self._watchdog.lease(self._report_loss, own, _SUBSCRIBE_TIMEOUT) as lease:
                    if (await query(own, _MAY_CALL, function=f"{self._inbox}.subscribe(text, text[], text)"))[0]:
                        await self._call_subscribe(own, lease.mark, "starting" if self._must_subscribe else "running")
                    if (await query(own, _MAY_CALL, function=f"{self._inbox}.check_kinds(text, text[])"))[0]:
                        await self._check_kinds(own, lease.mark)
            self._must_subscribe, self._subscribed_at = False, time.monotonic()
        finally:
            self._subscribing.release()
        return True

    async def _check_kinds(self, own: Native, mark: int) -> None:
        values = {"name": self.subscription, "kinds": list(self._routes)}
        [fault] = await query(own, _CHECK_KINDS.format(self._inbox), mark=mark, **values)
        if not fault:
            self._unreached = None
        elif fault != str(self._unreached):
            log.error("%s: %s", self.subscription, fault)
            self._unreached = self.outage = RuntimeError(fault)

    async def _subscribe_now(self) -> None:
        """The watchdog runs only after a start, so this call has a time limit instead."""
        if not self._routes:
            raise RuntimeError("A worker needs a handler before it subscribes")
        self._has_subscribed = True
        async with self._own.single() as own:
            own.on_notice(_log_notice)
            deadline = time.monotonic() + _SUBSCRIBE_TIMEOUT
            with self._timer(_SUBSCRIBE_TIMEOUT, own.cut):
                while True:
                    try:
                        return await self._call_subscribe(own, 0, "starting")
                    except Exception as error:
                        if time.monotonic() >= deadline:
                            raise TimeoutError(f"{self.subscription}: {_NO_RESPONSE}") from error
                        if sqlstate(error) != SERIALIZATION_FAILURE:
                            raise

    async def _call_subscribe(self, own: Native, mark: int, state: str) -> None:
        values: dict[str, object] = {"name": self.subscription, "kinds": list(self._routes), "state": state}
        formerly = self._settings["formerly"]
        if start := ",".join(filter(None, [formerly and f"formerly:{formerly}", self._settings["start"]])):
            values["start"] = start
        await query(own, _SUBSCRIBE.format(self._inbox, ", :start" if start else ""), mark=mark, **values)

    async def _stops_within(self, seconds: float) -> bool:
        return await self._wait(self._run.stopping, seconds)

    def _on_expiry(self) -> Callable[[Lease], None]:
        return partial(self._abandon, self._run, self._canceller())

    def _abandon(self, run: Run, cancel: Callable[[], object], lease: Lease) -> None:
        """Lets a new job go on in the place of one that has exceeded a time limit, and may never return."""
        cancel()
        if lease.event:
            run.overdue.append(lease.event)
        else:
            self._report(ConnectionError(_LOST if lease.native else _NO_CONNECTION))
        run.abandoned += 1
        if run.abandoned > _ABANDONED_LIMIT:
            self._report(RuntimeError(f"{_ABANDONED_LIMIT} calls have exceeded their time limit, and never returned"))
        else:
            running = [(job, it) for job, it in run.jobs if (it.is_alive() if hasattr(it, "join") else not it.done())]
            run.jobs = [*running, (self._work, self._spawn(self._work, run))]

    async def _fail_overdue(self, run: Run) -> None:
        with suppress(IndexError):
            while True:
                await self._fail(run.overdue.pop(), TimeoutError(_TOO_SLOW.format(self._settings["time_limit"])))

    async def _watch(self, run: Run) -> None:
        while not await self._wait(run.stopping, 1):
            try:
                await self._watchdog.check()
            except Exception as error:  # noqa: BLE001 - a session cannot be ended
                self._report(error)

    async def _listen(self, run: Run) -> None:
        while not run.stopping.is_set():
            with suppress(Exception):  # Polling covers a lost wake-up, and the other jobs report an outage.
                async with self._own.single() as own:
                    with self._watchdog.lease(self._report_loss, own):
                        if await query(own, "SELECT pg_backend_pid()") != [own.backend_pid()]:
                            return  # A pooler would lend the listening session to other clients.
                    with suppress(Exception):
                        await self._receive_wake_ups(own, run)
                    self._must_subscribe = True  # A job that is busy with a handler does not see the outage.
            await self._wait(run.stopping, 1)

    async def _receive_wake_ups(self, own: Native, run: Run) -> None:
        def receive(subscription: str) -> None:
            if subscription == self.subscription:
                run.woken.set()

        listened_at = 0.0
        while not run.stopping.is_set():
            if not listened_at or time.monotonic() > listened_at + _LISTEN_INTERVAL:
                with self._watchdog.lease(self._report_loss, own):
                    await own.listen(receive)
                if not listened_at:
                    run.woken.set()
                listened_at = time.monotonic()
            await own.notifications(0.25, receive)

    def _on_other_write(self, call: Call, library: str, database: str) -> None:
        if library == "Django" and database == self._own.database():
            call.refuse(_DJANGO_WRITE)
        super()._on_other_write(call, library, database)
