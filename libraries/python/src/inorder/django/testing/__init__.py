"""Prepares Django's test database. Add "inorder.django.testing" to INSTALLED_APPS; it does nothing outside tests."""

from collections.abc import Sequence
from contextlib import AbstractContextManager, nullcontext
from typing import Any

from ...testing import AnyWorker, BaseTester
from .._outbox import connection
from .._worker import discover_workers

__all__ = ["tester"]


class DjangoTester(BaseTester):
    """Works on Django's connection, and so inside the transaction of a `TestCase`."""

    def _connection(self) -> AbstractContextManager[Any]:
        return nullcontext(connection(None))

    def _default_workers(self) -> Sequence[AnyWorker]:
        return discover_workers()


tester = DjangoTester()
