"""EIP-712 orders in the format of conditional token exchanges."""

from eth_account import Account

from quorumbook.cluster.services.web.users.login.exchange_orders import (
    ExchangeOrder,
    OrderDomain,
    signer_of,
)

_TYPES = {
    "Order": [
        {"name": name, "type": kind}
        for name, kind in (
            ("salt", "uint256"),
            ("maker", "address"),
            ("signer", "address"),
            ("taker", "address"),
            ("tokenId", "uint256"),
            ("makerAmount", "uint256"),
            ("takerAmount", "uint256"),
            ("expiration", "uint256"),
            ("nonce", "uint256"),
            ("feeRateBps", "uint256"),
            ("side", "uint8"),
            ("signatureType", "uint8"),
        )
    ]
}


def test_order_signature_recovers_the_signing_wallet() -> None:
    """A changed field or another exchange's domain recovers a different address."""
    wallet, contract = Account.create(), b"\x11" * 20
    owner = bytes.fromhex(wallet.address[2:])
    order = ExchangeOrder(2**53 - 1, owner, owner, bytes(20), 2**255, 5, 6, 7, 8, 9, 1, 3)
    message = dict(zip([one["name"] for one in _TYPES["Order"]], order, strict=True))
    domain_data = {"name": "Any", "version": "1", "chainId": 137, "verifyingContract": contract}
    signature = bytes(wallet.sign_typed_data(domain_data, _TYPES, message).signature)
    domain = OrderDomain("Any", 137, contract)
    assert signer_of(order.digest(domain), signature) == owner
    assert signer_of(order._replace(side=0).digest(domain), signature) != owner
    assert signer_of(order.digest(domain._replace(chain_id=1)), signature) != owner
    assert signer_of(order.digest(domain), signature[:64]) is None
