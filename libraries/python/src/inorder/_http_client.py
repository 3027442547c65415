import copy
import os
import threading
from typing import Any

import httpx


class ForkSafeClient:
    """An httpx client whose connections stay with the process that opened them.

    A parent and its children would otherwise share a socket, and read each other's responses.
    """

    def __init__(self, client: httpx.Client | None) -> None:
        self._is_own, self._client, self._pid = client is None, client or httpx.Client(), os.getpid()
        self._headers = {} if self._is_own or self._pooled_transports() else {"connection": "close"}

    def request(self, method: str, url: str, headers: dict[str, str], **options: Any) -> httpx.Response:
        if self._pid != os.getpid():
            self._forget_connections()
            self._pid = os.getpid()
        return self._client.request(method, url, headers=self._headers | headers, follow_redirects=False, **options)

    def _forget_connections(self) -> None:
        if self._is_own:
            self._client = httpx.Client()
            return
        # A client cannot be copied with its settings, and cannot be used after `close`.
        for transport in self._pooled_transports():
            pool = copy.copy(transport._pool)
            pool._connections, pool._requests, pool._optional_thread_lock = [], [], threading.Lock()
            transport._pool = pool

    def _pooled_transports(self) -> list[Any]:
        """Returns none unless the pools of all are within reach. No connection is then kept open."""
        mounts = getattr(self._client, "_mounts", {}).values()
        transports = [getattr(self._client, "_transport", None), *filter(None, mounts)]
        return transports if all(hasattr(getattr(each, "_pool", None), "_connections") for each in transports) else []
