from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any, Unpack

from django.core.cache import close_caches
from django.core.exceptions import ImproperlyConfigured
from django.db import connections, reset_queries
from django.utils.module_loading import autodiscover_modules

from .._adapters import driver_for
from .._base_worker import Job, Run
from .._calls import log
from .._connections import TIMEOUTS, Connections, Rollback
from .._django_wrapper import reconfigured
from .._driver import Driver
from .._events import Event
from .._settings import Settings
from .._sql import quoted
from .._worker import ThreadWorker
from ._handlers import DjangoHandlers
from ._outbox import connection
from ._settings import setting

_workers: list["Worker"] = []


class _AliasConnections(Connections):
    """Opens connections as Django does for an alias, but outside its pool, which must not get a listening one."""

    def __init__(self, using: str | None) -> None:
        super().__init__()
        self._using = using

    def database(self) -> str:
        return str(connection(self._using).settings_dict["NAME"])

    async def _open(self, *, autocommit: bool) -> Any:
        db = connection(self._using).copy()
        db.settings_dict["AUTOCOMMIT"] = autocommit
        db.settings_dict["OPTIONS"] = TIMEOUTS | db.settings_dict["OPTIONS"]
        db.settings_dict["OPTIONS"].pop("pool", None)
        db.connect()
        return db.connection


class Worker(DjangoHandlers, ThreadWorker):
    """Handles a subscription's events in `atomic` blocks, so that a handler's ORM writes happen once."""

    def __init__(self, subscription: str, *, using: str | None = None, **settings: Unpack[Settings]) -> None:
        self.using, self._given_inbox = using, settings.get("inbox")
        super().__init__(_AliasConnections(using), subscription, self._connection, **settings)
        _workers.append(self)

    @property
    def _inbox(self) -> str:
        return quoted(self._given_inbox or setting("INBOX"))

    def subscribe(self) -> None:
        """Subscribes to the kinds of the handlers in all installed apps before it returns."""
        self._prepare()
        super().subscribe()

    def _start(self) -> None:
        self._prepare()
        super()._start()

    def _prepare(self) -> None:
        autodiscover_modules("inorder_handlers")  # Other apps may add handlers, which is refused after the start.
        driver_for(connection(self.using), is_async=False)  # This refuses a wrong alias or engine.

    def _run_job(self, job: Job, run: Run) -> None:
        try:
            super()._run_job(job, run)
        finally:
            connections.close_all()

    @contextmanager
    def _connection(self) -> Iterator[Any]:
        """Cleans up as Django does after a request, but does not connect anew for each poll."""
        db = connection(self.using)
        if not self._is_running or db.in_atomic_block:  # The connection is a test's.
            yield db
            return
        try:
            yield db
        except BaseException as error:
            if not isinstance(error, Rollback):
                db.close()
            raise
        finally:
            reset_queries()
            close_caches()
            for each in connections.all(initialized_only=True):
                if each in reconfigured:
                    reconfigured.discard(each)
                    each.close()
                elif each is not db or db.settings_dict["OPTIONS"].get("pool"):
                    each.close_if_unusable_or_obsolete()

    async def _handle(self, event: Event[Any], db: Any, driver: Driver | None) -> bool:
        earlier = len(db.run_on_commit)
        has_appended = await super()._handle(event, db, driver)
        if self._is_running:
            hooks = db.run_on_commit[earlier:]
            db.run_on_commit[earlier:] = [(ids, partial(self._run_hook, hook, event), False) for ids, hook, _ in hooks]
        return has_appended

    def _run_hook(self, hook: Callable[[], object], event: Event[Any]) -> None:
        """The event is handled by now, and the hooks of the batch's other events must still run."""
        try:
            hook()
        except Exception:  # noqa: BLE001
            message = "%s: an on_commit hook of seq %d of flow %r failed, and is not retried"
            log.exception(message, self.subscription, event.seq, event.flow_id)


def discover_workers() -> list[Worker]:
    """Imports the module `inorder_handlers` of each installed app, and returns the process's workers."""
    autodiscover_modules("inorder_handlers")
    names = [worker.subscription for worker in _workers]
    if repeated := {name for name in names if names.count(name) > 1}:
        raise ImproperlyConfigured(f"Several workers have the subscription {repeated.pop()}; import one, and add to it")
    return list(_workers)
