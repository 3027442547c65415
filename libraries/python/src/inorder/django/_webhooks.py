from collections.abc import Sequence
from typing import Any

from .._adapters import driver_for
from .._awaiting import finish
from .._webhooks import Receiver, create_table
from ._handlers import DjangoHandlers
from ._outbox import connection


class Webhooks(DjangoHandlers, Receiver):
    """Does what `inorder.Webhooks` does, in an `atomic` block that a handler's ORM writes belong to."""

    def __init__(self, subscription: str, *, secrets: str | Sequence[str], using: str | None = None) -> None:
        super().__init__(subscription, secrets)
        self.using = using

    def receive(self, body: bytes, headers: Any) -> bool:
        """Handles a request, given its unchanged body. Respond with 2xx if this returns; False means a repeat."""
        with self._request(body, headers) as (event, keys):
            driver = driver_for(connection(self.using), is_async=False)
            finish(create_table(driver))  # Tests change the database, and a request can roll the table back.
            return finish(self._in_postgres(driver, event, keys))
