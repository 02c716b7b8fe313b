"""What differs between synchronous and asynchronous handlers.

The logic of steps is written once, as coroutines that await only the methods of a runtime, which `TaskRuntime`
documents. Between two awaits, nothing else changes the pass: asyncio guarantees that, and threads hold a lock. On a
thread, each await blocks instead of yielding.
"""

from .task_runtime import TaskRuntime
from .thread_runtime import ThreadRuntime

Runtime = TaskRuntime | ThreadRuntime
