"""The fixtures that pytest finds through this package's entry point."""

from collections.abc import Iterator

import pytest

from . import _hooks
from .testing import TestNode, running_node


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_call() -> None:
    """Count all fixtures as the application's setup, whatever their order."""
    if _hooks.fixture:
        _hooks.fixture._capture_context()


@pytest.fixture(scope="session")
def scheduled_db_url() -> Iterator[str]:
    """The URL of this process's test node. Override it to start the node in another way."""
    with running_node() as url:
        yield url


@pytest.fixture
def scheduled_db(scheduled_db_url: str) -> Iterator[TestNode]:
    """An empty node with a manual clock, which every App uses during the test. `advance()` runs its jobs."""
    with TestNode(scheduled_db_url) as node:
        yield node
