"""Tells a late use of a handler's `db` from a use by the next borrower of the same object."""

import asyncio
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import Any
from weakref import WeakKeyDictionary

from ._calls import Call, originating_call, writing_call

_REFUSED = "db was used after its handler had ended, outside the event's transaction; await every task in the handler"


@dataclass
class _Loan:
    """Who has a connection or session. It must not refer to a call, which would keep its key alive."""

    is_private: bool = False  # Whether no one but the package can borrow it
    is_known: bool = False  # Whether the package sees everyone who borrows it
    is_held: bool = False  # Whether the package has it now
    borrower: object = None  # `on_late_use` of the call whose task or thread has borrowed it
    runner: int = 0  # the task or thread in which the package uses it
    on_late_use: Callable[[], None] | None = None  # that of its last call, unless another one is running


_loans: WeakKeyDictionary[Any, _Loan] = WeakKeyDictionary()


def sync_db(db: Any) -> Any:
    """Returns the blocking session or connection behind an asynchronous one of SQLAlchemy."""
    return getattr(db, "sync_connection", getattr(db, "sync_session", db))


def _key(db: Any) -> Any:
    return getattr(db, "pgconn", None) or sync_db(db)  # Instrumentation may have wrapped psycopg's.


def _loan(db: Any) -> _Loan:
    with suppress(TypeError):  # The proxy of an asyncpg pool has no weak references.
        return _loans.setdefault(_key(db), _Loan())
    return _Loan()


def _runner() -> int:
    return id(asyncio.current_task()) if asyncio._get_running_loop() else threading.get_ident()


def note_loan(db: Any) -> None:
    """Call it when a pool lends the connection, which may have been an earlier handler's `db`."""
    loan, call = _loan(db), writing_call()
    loan.is_known, loan.borrower = True, call and call.on_late_use


@contextmanager
def borrowed(db: Any, *, is_private: bool) -> Iterator[None]:
    """Surrounds the package's use of `db`. A private one is lent to no one else afterwards."""
    if is_private:
        note_loan(db)
    loan = _loan(db)
    loan.is_private, loan.is_held, loan.runner = is_private, True, _runner()
    try:
        yield
    finally:
        loan.is_held = False  # The rest of the application's `connect` may use it in any task.


def has_served_handler(db: Any) -> bool:
    return _key(db) in _loans


def note_closed(db: Any) -> None:
    """Call it when `connect` has closed the connection, so that no one can borrow it again."""
    loan = _loan(db)
    loan.is_private, loan.is_known, loan.borrower = True, True, None


@contextmanager
def lent_to(call: Call) -> Iterator[None]:
    """Surrounds a call. The event of one that fails is retried, so refusing its late writes loses nothing."""
    loan = _loan(call.db)
    loan.on_late_use, loan.runner = None, _runner()
    try:
        yield
    except BaseException:
        call.has_failed = True
        raise
    finally:
        loan.on_late_use = _reaction(call)


def _reaction(call: Call) -> Callable[[], None]:
    return (lambda: None) if call.has_failed else call.on_late_use


def note_use(db: Any, *_: object, is_private: bool = False) -> None:
    """Raises if `db` is used after its handler has ended, and stops that handler if it had succeeded."""
    origin, key = originating_call(), _key(db)
    loan = _loans[key] if key in _loans else _Loan()  # `get` raises for the proxy of an asyncpg pool
    # While a handler runs on db, a thread that an earlier one has started may be working for it.
    call = writing_call() if loan.on_late_use else origin
    reactions = []
    if call and key is _key(call.db):
        # A pool lends a driver's connection again, but makes a new session or proxy for each borrower.
        # A scoped session also serves the next job of the handler's thread.
        may_be_lent_again = not loan.is_held and (call.db is call.connection or _runner() == call.blocked_thread)
        is_stale = loan.borrower is not call.on_late_use if loan.is_known else not may_be_lent_again
        if call.is_over and (is_private or is_stale):
            reactions.append(_reaction(call))
    # Without the call's context, this looks like the application's own use of anything that it shares.
    is_foreign = (is_private or loan.is_private) and loan.runner != _runner()
    if loan.on_late_use and is_foreign and not (origin and key is _key(origin.db)):
        reactions.append(loan.on_late_use)
    for react in reactions:
        react()
    if reactions:
        raise RuntimeError(_REFUSED)
