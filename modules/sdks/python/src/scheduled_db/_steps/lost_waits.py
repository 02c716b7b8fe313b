"""Numbers the waits for an event that a loop races with asyncio.

All waits for an event share one use until it times out. If the handler has cancelled the wait, it never receives that
timeout, and the next round must not receive it either.
"""

from .handler_pass import HandlerPass
from .inference.branches import Branch
from .inference.order import Order
from .journal import time_of
from .marks import id_of


def skip_if_expired(handler_pass: HandlerPass, order: Order, branch: Branch, event: str) -> None:
    """End the use of a cancelled wait that had timed out by the time of the caller's last result."""
    journal, key = handler_pass.journal, handler_pass.next_event_key(event)
    entry = journal.entries.get(key, {})
    if not (handler_pass.is_cancelled_wait(key) and entry.get("timed_out")):
        return
    if id_of(*key) not in journal.marks["expired"]:
        received = (each for each in list(journal.entries.values()) if each["done"] and each["order"] <= branch.rank)
        ended_at = time_of(entry, "ended_at")
        if not any(each["order"] > entry["order"] or time_of(each, "ended_at") >= ended_at for each in received):
            return
        # A pass of release 1.4 has taken the old timeout and continued, so this one must take the same path.
        if not journal.marks.have_room or any(each.place >= branch.rank for each in order.successors(branch)):
            return
        journal.marks.add("expired", id_of(*key))
    handler_pass.end_use(key)
