import sys
from collections.abc import Callable
from typing import Any

from django.apps import AppConfig
from django.db import connections
from django.db.backends.signals import connection_created
from django.db.models.signals import post_migrate, pre_migrate

from ..._adapters import is_in_test_case_only
from ...testing import set_up_script
from .._settings import setting
from . import tester


class InorderTestingConfig(AppConfig):
    name = "inorder.django.testing"
    label = "inorder_testing"

    def ready(self) -> None:
        pre_migrate.connect(_prepare, sender=self)
        post_migrate.connect(_reset, sender=self)
        connection_created.connect(_on_connect)  # The processes of --parallel do not migrate.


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


def _on_connect(connection: Any, **_: object) -> None:
    is_wanted = _is_under_test(connection.alias) and connection.vendor == "postgresql"
    if is_wanted and _fail_after_refusal not in connection.execute_wrappers:
        connection.execute_wrappers.insert(0, _fail_after_refusal)


def _fail_after_refusal(execute: Callable[..., object], sql: object, values: object, many: bool, context: Any) -> object:
    """In a `TestCase`, the outermost `atomic` is a savepoint. Its release must fail where the commit would."""
    db = context["connection"]
    if isinstance(sql, str) and sql.startswith("RELEASE SAVEPOINT") and is_in_test_case_only(db):
        with db.wrap_database_errors, db.connection.cursor() as cursor:  # assertNumQueries does not count these.
            cursor.execute("SELECT name FROM pg_cursors WHERE starts_with(name, 'inorder_refused_')")
            for [name] in cursor.fetchall():
                cursor.execute(f"FETCH {name}")
    return execute(sql, values, many, context)
