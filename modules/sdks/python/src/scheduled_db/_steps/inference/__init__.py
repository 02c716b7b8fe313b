"""Infers the branches of an asynchronous handler, so that a race of asyncio tasks has the same winner in every pass.

This package is frozen. Released handlers depend on each of its rules, so none can be removed. But no inference can be
exact for branches that work outside steps, and a repair for one race tends to break another. Answer a wrong race with
`wait_for_any`, and a wrongly handled error with `try_step`, which store their decisions.
"""
