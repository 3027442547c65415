import logging
import re
import signal
import threading
import time
from collections.abc import Callable
from contextlib import AbstractContextManager, suppress
from typing import Any, Literal

from typing_extensions import Self

from ._events import Event
from ._handlers import EVENT, Handlers
from ._sql import Connections, query, quoted, sqlstate, transaction

log = logging.getLogger("inorder")

_TAKE = """SELECT to_json(event)::text FROM (
    SELECT source, flow_id, seq, event_id, kind, schema, NULL AS payload, payload::text AS json,
        committed_at, traceparent, attempt
    FROM {}.take_with_context(:name, CAST(:size AS integer))) AS event"""
_FAIL = "SELECT {}.fail(:name, :flow_id, CAST(:seq AS bigint), :error, :source)"
_MAY_SUBSCRIBE = "SELECT has_function_privilege(:function, 'EXECUTE')"
_SUBSCRIBE = "SELECT {}.subscribe(:name, :kinds, :start)"
_NO_SUBSCRIPTION = "42704"


class Worker(Handlers):
    """Handles a subscription's events, in order within each flow. What a handler writes through `db` happens once."""

    def __init__(
        self,
        database_url: str,
        subscription: str,
        *,
        connect: Callable[[], AbstractContextManager[Any]] | None = None,
        concurrency: int = 1,
        batch_size: int = 1,
        poll_interval: float = 0.5,
        shutdown_timeout: float = 20,
        start: Literal["beginning", "now"] = "beginning",
        inbox: str = "inbox",
    ) -> None:
        super().__init__(subscription)
        if not (1 <= concurrency <= 256 and 1 <= batch_size <= 1000 and 0 < poll_interval <= 3600):
            raise ValueError("concurrency must be 1 to 256, batch_size 1 to 1000, and poll_interval up to 3600 seconds")
        self.outage: BaseException | None = None  # Why events cannot be taken at present.
        self._own = Connections(database_url)
        self._connect = connect or self._own
        self._inbox, self._start, self._batch_size = quoted(inbox), start, batch_size
        self._poll_interval, self._shutdown_timeout = poll_interval, shutdown_timeout
        self._stopping, self._woken = threading.Event(), threading.Event()
        self._threads = [
            threading.Thread(target=job, daemon=True) for job in [self._listen] + [self._work] * concurrency
        ]
        self._suspects = 0  # This many events are taken singly, to find the one that failed a batch.
        self._must_subscribe, self._subscribed_at = True, 0.0

    def run(self) -> None:
        """Handles events until SIGTERM, SIGINT or `stop`. Call it on the main thread."""
        previous = signal.signal(signal.SIGTERM, signal.default_int_handler)
        try:
            with self, suppress(KeyboardInterrupt):
                while not self._stopping.wait(1):
                    pass
        finally:
            signal.signal(signal.SIGTERM, previous)

    def stop(self) -> None:
        """Starts no further transaction, and returns at once."""
        self._stopping.set()
        self._woken.set()

    def __enter__(self) -> Self:
        """Handles events in the background until the block ends."""
        if not self._routes or self._is_running:
            raise RuntimeError("A worker needs a handler, and can start only once")
        self._is_running = True
        for thread in self._threads:
            thread.start()
        return self

    def __exit__(self, *error: object) -> None:
        self.stop()
        deadline = time.monotonic() + self._shutdown_timeout
        for thread in self._threads:
            thread.join(max(0, deadline - time.monotonic()))
        if any(thread.is_alive() for thread in self._threads[1:]):
            log.warning("%s: a handler is still running, and rolls back if the process exits", self.subscription)
        self._own.close()

    def _work(self) -> None:
        backoff = 0.0
        while not self._stopping.wait(backoff):
            try:
                self._woken.clear()
                if self._must_subscribe:
                    self._subscribe()
                is_idle = not self._handle_batch()
                if time.monotonic() > self._subscribed_at + 60:  # A pooler can hide a restore or a failover.
                    self._subscribe()
                if self.outage:
                    log.warning("%s: takes events again", self.subscription)
                self.outage, backoff = None, 0
                if is_idle and not self._stopping.is_set():
                    self._woken.wait(self._poll_interval)
            except Exception as error:  # noqa: BLE001 - every outage is retried
                if str(error) != str(self.outage):
                    log.error("%s: cannot take events, and will retry: %s", self.subscription, error)
                # An outage may be a restore, which undoes kinds. A missing subscription alone was deleted on purpose.
                self._must_subscribe |= not (self._subscribed_at and sqlstate(error) == _NO_SUBSCRIPTION)
                self.outage, backoff = error, min(max(2 * backoff, 0.1), 5)

    def _subscribe(self) -> None:
        with self._own.open(autocommit=True) as db:
            db.add_notice_handler(lambda notice: log.warning("%s", notice.message_primary))
            if query(db, _MAY_SUBSCRIBE, function=f"{self._inbox}.subscribe(text, text[], text)")[0]:
                sql = _SUBSCRIBE.format(self._inbox)
                query(db, sql, name=self.subscription, kinds=list(self._routes), start=self._start)
        self._must_subscribe, self._subscribed_at = False, time.monotonic()

    def _handle_batch(self) -> bool:
        """Returns whether there were events."""
        size = 1 if self._is_external or self._suspects > 0 else self._batch_size
        events: list[Event[Any]] = []
        try:
            with self._connect() as db:
                with transaction(db):
                    rows = query(db, _TAKE.format(self._inbox), name=self.subscription, size=size)
                    events = [EVENT.validate_json(row) for row in rows]
                    appends = [self._handle(event, db) for event in events]
                if any(appends):
                    with suppress(Exception):  # The producer polls too.
                        query(db, "NOTIFY inorder_outbox")
                        db.commit()
        except BaseException as error:  # A handler's sys.exit must not end the thread.
            if not events:
                raise
            self._fail(events, error)
        else:
            self._suspects = max(0, self._suspects - len(events))
        return bool(events)

    def _fail(self, events: list[Event[Any]], error: BaseException) -> None:
        if len(events) > 1:
            log.warning("%s: retries a batch of %d events singly after %r", self.subscription, len(events), error)
            self._suspects = len(events)
            return
        [event] = events
        log.error("%s: seq %d of flow %r failed", self.subscription, event.seq, event.flow_id, exc_info=error)
        text = re.sub("[\0-\x1f\x7f-\x9f\ud800-\udfff]+", " ", f"{type(error).__name__}: {error}"[:1000])
        with self._connect() as db:
            query(db, "SET LOCAL lock_timeout = '5s'")  # Another worker may have taken the event by now.
            sql = _FAIL.format(self._inbox)
            query(
                db, sql, name=self.subscription, flow_id=event.flow_id, seq=event.seq, error=text, source=event.source
            )
            db.commit()

    def _listen(self) -> None:
        while not self._stopping.is_set():
            # Polling covers a lost wake-up, and the workers report an outage.
            with suppress(Exception), self._own.open(autocommit=True) as db:
                if query(db, "SELECT pg_backend_pid()") != [db.info.backend_pid]:
                    return  # A pooler would lend the listening session to other clients.
                db.execute("LISTEN inorder_inbox")
                self._woken.set()
                with suppress(Exception):
                    while not self._stopping.is_set():
                        for notification in db.notifies(timeout=0.25):
                            if notification.payload == self.subscription:
                                self._woken.set()
                self._must_subscribe = True  # A thread that is busy with a handler does not see the outage.
            self._stopping.wait(1)
