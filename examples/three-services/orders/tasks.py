from scheduled_db.django import app

from .models import Order


@app.external("charge", queue="billing")
def charge(order: int, cents: int) -> None:
    raise NotImplementedError


@app.task(name="mark-shipped")
def mark_shipped(order: int) -> None:
    Order.objects.filter(id=order).update(status="shipped")
    print(f"orders: order {order} has shipped", flush=True)
