import os

from quorumbook import SyncWebClient

with SyncWebClient(os.environ["QUORUMBOOK_URL"], os.environ["QUORUMBOOK_KEY"]) as client:
    market = client.market("Rain tomorrow")
    client.place(market, "buy", "yes", price="0.40", shares=5)
    for order in client.orders(market):
        print(f"buying {order.outcome} at {order.price}")
