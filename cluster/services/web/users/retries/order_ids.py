"""Client order ids that are always the same for the same request."""

from blake3 import blake3


def client_order_id_of(name: bytes) -> int:
    """Return the client order id that a name always has, such as that of a request.

    It has 62 bits, so answers show it as text. It must never change: a retry across an upgrade
    would run twice.
    """
    return (int.from_bytes(blake3(name).digest(length=8), "little") >> 2) + 1


def order_id_for_key(account: int, key: str, number: int) -> int:
    """Return the client order id of an order in a request with this idempotency key."""
    return client_order_id_of(f"{account}\0{key}\0{number}".encode())
