"""Coroutine functions that notice a missing await. The body of an `async def` would not run without it."""

import dis
import inspect
import sys
import weakref
from collections.abc import Awaitable, Callable, Coroutine
from functools import lru_cache, update_wrapper
from types import CodeType, FunctionType, MethodType
from typing import Any, TypeVar, cast

from ._calls import log

T = TypeVar("T")
Function = TypeVar("Function", bound=Callable[..., Coroutine[Any, Any, Any]])


class _CoroutineFunction:
    __class__ = FunctionType  # type: ignore[assignment]

    def __init__(self, function: Any) -> None:
        self._function = function
        self.__code__ = function.__code__.replace(co_flags=function.__code__.co_flags | inspect.CO_COROUTINE)
        update_wrapper(self, function)

    def __call__(self, /, *arguments: Any, **options: Any) -> Any:
        return self._function(*arguments, **options)

    def __get__(self, instance: object, owner: object = None) -> Any:
        return self if instance is None else MethodType(self, instance)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._function, name)


def coroutine_function(function: Function) -> Function:
    """Makes decorators and mocks take a function for an `async def`. Python has a marker for that only from 3.12."""
    return cast(Function, _CoroutineFunction(function))


def expect_await(name: str, start: Callable[[], Awaitable[T]], message: str) -> Coroutine[Any, Any, T]:
    """Returns a coroutine that logs the message if it is never started."""

    async def run() -> T:
        report.detach()
        return await start()

    run.__qualname__ = name
    coroutine = run()
    report = weakref.finalize(coroutine, log.error, "%s", message)
    return coroutine


def refuse_if_discarded(message: str) -> None:
    """Raises if the application's call of the package is a statement of its own, so that nothing can await it."""
    frame = sys._getframe()
    while frame.f_back and frame.f_globals.get("__package__") == __package__:
        frame = frame.f_back
    if _discards_result(frame.f_code, frame.f_lasti):
        raise RuntimeError(message)


@lru_cache(maxsize=1000)
def _discards_result(code: CodeType, offset: int) -> bool:
    return next((each.opname for each in dis.get_instructions(code) if each.offset > offset), None) == "POP_TOP"
