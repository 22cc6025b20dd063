"""A decorator for methods that Qt calls, such as ``paintEvent``.

If such a method raises an exception, Qt cannot handle it, and the process can crash. The decorator
passes the exception to ``sys.excepthook`` instead.
"""

import functools
import sys
from collections.abc import Callable
from typing import Concatenate, ParamSpec, TypeVar, overload

Self = TypeVar("Self")
Arguments = ParamSpec("Arguments")
Result = TypeVar("Result")

Method = Callable[Concatenate[Self, Arguments], Result]


@overload
def guarded(method: Method[Self, Arguments, None], /) -> Method[Self, Arguments, None]: ...


@overload
def guarded(
    *, default: Result
) -> Callable[[Method[Self, Arguments, Result]], Method[Self, Arguments, Result]]: ...


def guarded(
    method: Method[Self, Arguments, Result] | None = None, /, *, default: Result | None = None
) -> object:
    """Catch all exceptions of a method that Qt calls.

    Use ``@guarded`` for methods that return None. For other methods, set the value to return after
    an exception, such as ``@guarded(default=False)``. If the method returns ``void *`` in C++,
    use ``VoidPtr(0)``, because None crashes PySide.
    """
    if method is None:
        return lambda wrapped: _guard(wrapped, default)
    return _guard(method, default)


def _guard(
    method: Method[Self, Arguments, Result], default: Result
) -> Method[Self, Arguments, Result]:
    @functools.wraps(method)
    def override(self: Self, /, *args: Arguments.args, **kwargs: Arguments.kwargs) -> Result:
        try:
            return method(self, *args, **kwargs)
        except BaseException:  # noqa: BLE001 - KeyboardInterrupt would crash Qt, too
            sys.excepthook(*sys.exc_info())
            return default

    return override
