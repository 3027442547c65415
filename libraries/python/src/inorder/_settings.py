"""The settings of a worker."""

from collections.abc import Callable
from typing import Any, Literal, TypedDict

from ._events import Event
from ._sql import quoted


class Settings(TypedDict, total=False):
    """The optional arguments of a worker."""

    concurrency: int
    batch_size: int
    poll_interval: float
    shutdown_timeout: float
    time_limit: float
    around: Callable[[Event[Any]], Any] | None
    start: Literal["beginning", "now"] | None
    formerly: str | None
    inbox: str


_DEFAULTS = Settings(
    concurrency=1, batch_size=1, poll_interval=0.5, shutdown_timeout=20, time_limit=60, around=None, start=None,
    formerly=None, inbox="inbox",
)  # fmt: skip


def checked(settings: Settings, connect: object) -> Settings:
    """Returns them with their defaults."""
    if unknown := settings.keys() - _DEFAULTS.keys():
        raise TypeError(f"A worker has no setting {unknown.pop()}, only connect and {[*_DEFAULTS]}")
    if connect is not None and not callable(connect):
        raise TypeError(f"connect must be a function, such as a sessionmaker, and not {type(connect)}")
    given = _DEFAULTS | settings
    concurrency, batch_size, poll_interval = given["concurrency"], given["batch_size"], given["poll_interval"]
    if not (1 <= concurrency <= 256 and 1 <= batch_size <= 1000 and 0 < poll_interval <= 3600):
        raise ValueError("concurrency must be 1 to 256, batch_size 1 to 1000, and poll_interval up to 3600 seconds")
    if not 0 < given["time_limit"] <= 86_400:
        raise ValueError(f"time_limit is {given['time_limit']}, but must be above 0 and up to 86400 seconds")
    quoted(given["inbox"])
    return given
