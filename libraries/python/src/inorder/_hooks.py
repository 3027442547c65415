"""Observes the methods of libraries that have no event for them."""

import inspect
from collections.abc import Callable
from functools import wraps
from types import FunctionType
from typing import Any


def precede(owner: Any, name: str, check: Callable[..., Any]) -> None:
    """Makes a method pass its positional arguments to `check` first. An `async def` awaits what that returns."""
    if not (method := getattr(owner, name, None)):
        return  # This version of the library lacks it.

    def checked(*arguments: Any, **options: Any) -> Any:
        check(*arguments)
        return method(*arguments, **options)

    async def checked_async(*arguments: Any, **options: Any) -> Any:
        if checking := check(*arguments):
            await checking
        return await method(*arguments, **options)

    setattr(owner, name, wraps(method)(checked_async if inspect.iscoroutinefunction(method) else checked))


def follow(owner: Any, name: str, note: Callable[[Any], None]) -> None:
    """Makes a blocking method pass its result to `note`."""
    method = getattr(owner, name)

    @wraps(method)
    def noted(*arguments: Any, **options: Any) -> Any:
        note(result := method(*arguments, **options))
        return result

    setattr(owner, name, noted)


def precede_exit(owner: Any, check: Callable[..., Any]) -> None:
    """Does the same for `__aexit__`. A block that is already open holds that function, so its code is replaced."""
    method = owner.__aexit__
    if not inspect.isfunction(method) or method.__closure__:  # Such code cannot be replaced, so only later blocks are seen.
        precede(owner, "__aexit__", check)
    elif (code := method.__code__) is not _forward_exit.__code__:
        owner._inorder_exit = FunctionType(code, method.__globals__)
        precede(owner, "_inorder_exit", check)
        method.__code__ = _forward_exit.__code__


async def _forward_exit(self: Any, *error: object) -> Any:
    return await self._inorder_exit(*error)
