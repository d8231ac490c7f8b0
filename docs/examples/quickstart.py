from secrets import token_bytes

from quorumbook import Client, Intent, SyncClient, usdc

with SyncClient(Client.local) as venue:  # with the operator's key in the data folder
    event = venue.admin.create_event("First steps", exclusive=False).result
    market = venue.admin.create_market(event, "Snow tomorrow").result
    venue.admin.open_market(market)
    account = venue.admin.open_account(address=token_bytes(20), public_key=token_bytes(32)).result
    venue.admin.deposit(account, usdc("100"), venue.queries.treasury().deposit_cursor + 1)
    order = venue.orders.place(market, Intent.BUY_YES, price="0.40", shares="5", account=account)
    print(f"order {order.result} at log index {order.log_index}:", venue.queries.depth(market).bids)
