"""Applies asynchronous middleware to a synchronous handler."""

import asyncio
from collections.abc import Callable, Coroutine
from contextvars import Context, copy_context
from typing import Any

from .._contexts import adopt

# Runs a coroutine on the worker's event loop with the given context, and waits for it.
RunAsync = Callable[[Coroutine[Any, Any, Any], Context], Any]


class Bridge:
    """Enters and exits a manager in one task, which exchanges its context variables with the handler's thread."""

    def __init__(self, manager: Any, run_async: RunAsync) -> None:
        self._manager = manager
        self._run_async = run_async
        self._context = copy_context()

    def __enter__(self) -> None:
        self._run_async(self._enter(), Context())
        adopt(self._context)

    def __exit__(self, *exception: object) -> bool:
        try:
            return bool(self._run_async(self._exit(exception, copy_context()), Context()))
        finally:
            adopt(self._context)

    async def _enter(self) -> None:
        loop = asyncio.get_running_loop()
        entered, self._ended = loop.create_future(), loop.create_future()

        async def hold() -> Any:
            await self._manager.__aenter__()
            entered.set_result(None)
            return await self._manager.__aexit__(*await self._ended)

        self._task = loop.create_task(hold(), context=self._context)
        await asyncio.wait([entered, self._task], return_when=asyncio.FIRST_COMPLETED)
        if not entered.done():
            await self._task

    async def _exit(self, exception: tuple[object, ...], variables: Context) -> Any:
        self._context.run(adopt, variables)
        if self._ended.cancelled():  # A cancellation can't stop the thread, so the manager has stayed open.
            return await asyncio.create_task(self._manager.__aexit__(*exception), context=self._context)
        self._ended.set_result(exception)
        return await self._task
