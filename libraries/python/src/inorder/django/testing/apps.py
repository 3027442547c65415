import sys

from django.apps import AppConfig
from django.db import connections
from django.db.models.signals import post_migrate, pre_migrate

from ...testing import set_up_script
from .._settings import setting
from . import tester


class InorderTestingConfig(AppConfig):
    name = "inorder.django.testing"
    label = "inorder_testing"

    def ready(self) -> None:
        pre_migrate.connect(_prepare, sender=self)
        post_migrate.connect(_reset, sender=self)


def _is_under_test(alias: str) -> bool:
    """Django's runner and pytest-django both call setup_test_environment, which saves this state."""
    state = getattr(sys.modules.get("django.test.utils"), "_TestState", None)
    return hasattr(state, "saved_data") and alias == setting("DATABASE")


def _prepare(using: str, **_: object) -> None:
    if _is_under_test(using):
        if connections[using].vendor != "postgresql":
            raise RuntimeError(f"inorder.django.testing needs PostgreSQL, but {using} is {connections[using].vendor}")
        with connections[using].cursor() as cursor:
            cursor.execute(set_up_script())


def _reset(using: str, **_: object) -> None:
    """Django also sends the signal when it has emptied the tables after a `TransactionTestCase`."""
    if _is_under_test(using):
        tester.reset()
