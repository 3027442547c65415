from collections.abc import Callable, Coroutine
from typing import Any

from asgiref.sync import async_to_sync

from .._awaiting import done
from .._calls import Call
from .._handlers import Handlers
from ._outbox import connection


class DjangoHandlers(Handlers):
    """Handlers whose transaction is on the connection that Django's ORM uses in their thread."""

    using: str | None

    def _run_coroutine(self, coroutine: Coroutine[Any, Any, object]) -> object:
        # The ORM's asynchronous methods then come back to this thread, and so to the event's transaction.
        run: Callable[..., object] = async_to_sync(done, force_new_loop=True)
        return run(coroutine)

    def _database(self) -> str:
        return str(connection(self.using).settings_dict["NAME"])

    def _on_other_write(self, call: Call, library: str, database: str) -> None:
        Handlers._on_other_write(self, call, library, database)  # A plain worker would refuse Django's write.

    def _remedy(self, call: Call, library: str) -> str:
        return f"Write with Django's alias {connection(self.using).alias!r}, on the handler's thread"
