"""The task calls of docs/integrate/tasks.md."""

from syndic._tasks.calls import Tasks

__all__ = ["Tasks"]
