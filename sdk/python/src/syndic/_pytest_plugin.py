"""The fixtures that pytest finds through the package's entry point."""

from collections.abc import Iterator

import pytest

from syndic.testing import TestNetwork


@pytest.fixture
def syndic_network() -> Iterator[TestNetwork]:
    """A network for this test alone."""
    with TestNetwork() as network:
        yield network


@pytest.fixture(scope="session")
def syndic_shared_network() -> Iterator[TestNetwork]:
    """One network for all tests. Give each test its own accounts, and leave the clock alone."""
    with TestNetwork() as network:
        yield network
