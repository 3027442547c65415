"""What a worker does, whether its jobs run on threads or as tasks."""

import asyncio
import re
import threading
import time
import traceback
from abc import ABC, abstractmethod
from collections.abc import AsyncIterator, Callable, Coroutine
from contextlib import AbstractContextManager, asynccontextmanager, suppress
from dataclasses import dataclass, field
from typing import Any, Literal, TypedDict, Unpack

from ._adapters import driver_for
from ._calls import Call, log
from ._connections import Connections, borrow
from ._driver import Driver, Native
from ._events import Event
from ._frameworks import observe_frameworks
from ._handlers import EVENT, Handlers
from ._sql import guarded, query, quoted, sqlstate
from ._watchdog import MARK, PROBE_INTERVAL, Watchdog

_TAKE = "SELECT * FROM {0}.take_with_context(:name, CAST(:size AS integer)), {0}.replay_of(flow_id, seq)"
_AS_JSON = f"""SELECT to_json(event)::text FROM (
    SELECT source, flow_id, seq, event_id, kind, schema, NULL AS payload, payload::text AS json,
        committed_at, traceparent, attempt, is_history, replayed_at
    FROM {MARK}, ({{}}) AS taken) AS event"""
_FAIL = "SELECT {}.fail(:name, :flow_id, CAST(:seq AS bigint), :error, :source)"
_MAY_CALL = "SELECT has_function_privilege(to_regprocedure(:function), 'EXECUTE')"
# The setting says that this worker renews its kinds, so that those which no worker has any more are removed.
_SUBSCRIBE = f"SELECT {{}}.subscribe(:name, :kinds{{}}) FROM {MARK}, set_config('inorder.worker', :state, true)"
_CHECK_KINDS = f"SELECT {{}}.check_kinds(:name, :kinds) FROM {MARK}"
_NO_SUBSCRIPTION = "42704"
_SERIALIZATION_FAILURE = "40001"
_SUBSCRIBE_TIMEOUT = 60
_NO_RESPONSE = f"subscribe got no response in {_SUBSCRIBE_TIMEOUT} s; it waits for a lock, or its session is lost"
_REPLACED_LIMIT = 32
_DJANGO_WRITE = (
    "Django's connection is not in the event's transaction, so a retry or a crash would repeat this write or hook."
    " Use inorder.django.Worker, or write through the handler's db"
)

Flag = threading.Event | asyncio.Event
Job = Callable[["Run"], Coroutine[Any, Any, None]]


class Settings(TypedDict, total=False):
    """The optional arguments of a worker."""

    concurrency: int
    batch_size: int
    poll_interval: float
    shutdown_timeout: float
    start: Literal["beginning", "now"] | None
    formerly: str | None
    inbox: str


_DEFAULTS = Settings(
    concurrency=1, batch_size=1, poll_interval=0.5, shutdown_timeout=20, start=None, formerly=None, inbox="inbox"
)


@dataclass
class Run:
    """A worker from one start to its stop. A job that outlives the stop does not join the next run."""

    stopping: Flag
    woken: Flag
    jobs: list[tuple[Job, Any]] = field(default_factory=list)  # each with its thread or task
    replaced: int = 0


def _log_notice(message: str) -> None:
    log.warning("%s", message)


class _Replaced(BaseException):
    """Ends a job that waited so long for a connection that another has taken its place, or that is cancelled."""


class BaseWorker(Handlers, ABC):
    _is_async: bool

    def __init__(
        self, own: Connections, subscription: str, connect: Callable[[], Any] | None, **settings: Unpack[Settings]
    ) -> None:
        super().__init__(subscription)
        if unknown := settings.keys() - _DEFAULTS.keys():
            raise TypeError(f"A worker has no setting {unknown.pop()}, only connect and {[*_DEFAULTS]}")
        if connect is not None and not callable(connect):
            raise TypeError(f"connect must be a function, such as a sessionmaker, and not {type(connect)}")
        self._settings = given = _DEFAULTS | settings
        concurrency, batch_size, poll_interval = given["concurrency"], given["batch_size"], given["poll_interval"]
        if not (1 <= concurrency <= 256 and 1 <= batch_size <= 1000 and 0 < poll_interval <= 3600):
            raise ValueError("concurrency must be 1 to 256, batch_size 1 to 1000, and poll_interval up to 3600 seconds")
        quoted(given["inbox"])
        self._own, self._connect = own, connect or own
        self._watchdog = Watchdog(own, self._report, self._timer)
        self._run = self._new_run()
        self._suspects = 0  # This many events are taken singly, to find the one that failed a batch.
        self._must_subscribe, self._subscribed_at = True, 0.0
        self._unreached: RuntimeError | None = None  # It names the handlers that no event can reach.

    @property
    def _inbox(self) -> str:
        return quoted(self._settings["inbox"])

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

    def _is_interruption(self, error: BaseException) -> bool:
        """Returns whether the error is meant for the worker. A handler's sys.exit only fails its event."""
        return False

    def _start(self) -> None:
        if not self._routes or self._is_running:
            raise RuntimeError("A worker needs a handler, and cannot start while it is running")
        if self._run.jobs:
            self._run = self._new_run()
        self._is_running, self._must_subscribe, self._subscribed_at = True, True, 0.0
        self._outage, self._stopped = None, []
        observe_frameworks()
        for job in [self._listen, self._watch] + [self._work] * self._settings["concurrency"]:
            self._run.jobs.append((job, self._spawn(job, self._run)))

    async def _work(self, run: Run) -> None:
        backoff = 0.0
        while not await self._wait(run.stopping, backoff):
            try:
                run.woken.clear()
                if self._must_subscribe:
                    await self._subscribe()
                is_idle = not await self._handle_batch()
                # This renews the kinds, and a pooler can hide a restore or a failover.
                if time.monotonic() > self._subscribed_at + (5 if self._unreached else 60):
                    await self._subscribe()
                if self._outage and self._outage is not self._unreached and not self._stopped:
                    log.warning("%s: takes events again", self.subscription)
                self._outage, backoff = self._unreached, 0
                if is_idle and not run.stopping.is_set():
                    await self._wait(run.woken, self._settings["poll_interval"])
            except _Replaced:
                run.replaced -= 1
                return
            except Exception as error:  # noqa: BLE001 - every outage is retried
                self._report(error)
                backoff = min(max(2 * backoff, 0.1), 5)

    def _report(self, error: BaseException) -> None:
        if str(error) != str(self._outage):
            log.error("%s: cannot take events, and will retry: %s", self.subscription, str(error) or repr(error))
        # An outage may be a restore, which undoes kinds. A missing subscription alone was deleted on purpose.
        self._must_subscribe |= not (self._subscribed_at and sqlstate(error) == _NO_SUBSCRIPTION)
        self._outage = error

    async def _subscribe(self) -> None:
        async with self._own.single() as own:
            own.on_notice(_log_notice)
            with self._watchdog.lease(own) as lease:
                if (await query(own, _MAY_CALL, function=f"{self._inbox}.subscribe(text, text[], text)"))[0]:
                    await self._call_subscribe(own, lease.mark, "starting" if self._must_subscribe else "running")
                if (await query(own, _MAY_CALL, function=f"{self._inbox}.check_kinds(text, text[])"))[0]:
                    await self._check_kinds(own, lease.mark)
        self._must_subscribe, self._subscribed_at = False, time.monotonic()

    async def _check_kinds(self, own: Native, mark: int) -> None:
        values = {"name": self.subscription, "kinds": list(self._routes)}
        [fault] = await query(own, _CHECK_KINDS.format(self._inbox), mark=mark, **values)
        if not fault:
            self._unreached = None
        elif fault != str(self._unreached):
            log.error("%s: %s", self.subscription, fault)
            self._unreached = self._outage = RuntimeError(fault)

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
                        if sqlstate(error) != _SERIALIZATION_FAILURE:
                            raise

    async def _call_subscribe(self, own: Native, mark: int, state: str) -> None:
        values: dict[str, object] = {"name": self.subscription, "kinds": list(self._routes), "state": state}
        formerly = self._settings["formerly"]
        if start := ",".join(filter(None, [formerly and f"formerly:{formerly}", self._settings["start"]])):
            values["start"] = start
        await query(own, _SUBSCRIBE.format(self._inbox, ", :start" if start else ""), mark=mark, **values)

    async def _handle_batch(self) -> bool:
        """Returns whether there were events."""
        size = 1 if self._is_external or self._suspects > 0 else self._settings["batch_size"]
        events: list[Event[Any]] = []
        try:
            has_appended = await self._transact(_TAKE.format(self._inbox), events, name=self.subscription, size=size)
        except BaseException as error:
            if not events or self._is_interruption(error):
                raise
            await self._fail(events, error)
        else:
            self._suspects = max(0, self._suspects - len(events))
            if has_appended:
                with suppress(Exception):  # The producer polls too.
                    async with self._transaction() as (_, driver, _):
                        await query(driver, "NOTIFY inorder_outbox")
        return bool(events)

    async def _transact(self, take: str, events: list[Event[Any]], /, **values: object) -> bool:
        """Handles what `take` returns in one transaction, and returns whether a handler has appended.

        It adds the events to the list as soon as they are taken, and raises a handler's error.
        """
        async with self._transaction() as (db, driver, mark), guarded(driver):
            events += map(EVENT.validate_json, await query(driver, _AS_JSON.format(take), mark=mark, **values))
            appends = [await self._handle(event, db, driver) for event in events]
        return any(appends)

    async def _transact_once(self, take: str, values: dict[str, object]) -> list[Event[Any]]:
        events: list[Event[Any]] = []
        try:
            await self._transact(take, events, **values)
        finally:
            await self._own.close()
        return events

    @asynccontextmanager
    async def _transaction(self) -> AsyncIterator[tuple[Any, Driver, int]]:
        """Yields the handlers' `db`, its driver, and the value for the watchdog's mark."""
        with self._watchdog.lease(replace=self._replace) as lease:
            try:
                async with borrow(self._connect, is_async=self._is_async) as db:
                    driver = driver_for(db, is_async=self._is_async)
                    if isinstance(driver, Native):  # Its BEGIN already waits for the server.
                        lease.attach(await driver.native())
                    async with driver.transaction():
                        lease.attach(await driver.native())
                        if lease.is_replaced:
                            raise _Replaced
                        yield db, driver, lease.mark
                        if lease.is_replaced:
                            raise _Replaced
            except Exception as error:
                if lease.is_replaced:
                    raise _Replaced from error
                raise

    def _replace(self) -> bool:
        if self._run.replaced >= _REPLACED_LIMIT:
            return False
        self._run.replaced += 1
        self._run.jobs.append((self._work, self._spawn(self._work, self._run)))
        return True

    async def _fail(self, events: list[Event[Any]], error: BaseException) -> None:
        if len(events) > 1:
            log.warning("%s: retries a batch of %d events singly after %r", self.subscription, len(events), error)
            self._suspects = len(events)
            return
        [event] = events
        log.error("%s: seq %d of flow %r failed", self.subscription, event.seq, event.flow_id, exc_info=error)
        text = re.sub("[\0-\x1f\x7f-\x9f\ud800-\udfff]+", " ", f"{type(error).__name__}: {error}"[:1000])
        # The innermost frame comes first, because the consumer keeps only the beginning.
        for frame in reversed(traceback.extract_tb(error.__traceback__)):
            text += f"\n  at {frame.name} ({frame.filename!r}, line {frame.lineno})"
        values = {"name": self.subscription, "flow_id": event.flow_id, "seq": event.seq, "source": event.source}
        async with self._transaction() as (_, driver, _):
            await query(driver, "SET LOCAL lock_timeout = '5s'")  # Another worker may have taken the event by now.
            await query(driver, _FAIL.format(self._inbox), error=text, **values)

    async def _watch(self, run: Run) -> None:
        while not await self._wait(run.stopping, 1):
            try:
                await self._watchdog.check()
            except Exception as error:  # noqa: BLE001 - a connection waits, and the server cannot be asked why
                self._report(error)

    async def _listen(self, run: Run) -> None:
        while not run.stopping.is_set():
            with suppress(Exception):  # Polling covers a lost wake-up, and the other jobs report an outage.
                async with self._own.single() as own:
                    with self._watchdog.lease(own):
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
            if not listened_at or time.monotonic() > listened_at + PROBE_INTERVAL:
                with self._watchdog.lease(own):
                    await own.listen(receive)
                if not listened_at:
                    run.woken.set()
                listened_at = time.monotonic()
            await own.notifications(0.25, receive)

    def _database(self) -> str:
        return self._own.database()

    def _on_other_write(self, call: Call, library: str, database: str) -> None:
        if library == "Django" and database == self._database() and not call.is_over:
            call.refuse(_DJANGO_WRITE)
        super()._on_other_write(call, library, database)
