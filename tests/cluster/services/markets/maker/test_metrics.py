"""The maker's health check names what an operator must repair."""

from collections import Counter

from quorumbook.cluster.services.markets.maker.maker import MakerStatus
from quorumbook.cluster.services.markets.maker.metrics import MakerMetrics
from quorumbook.node.domain.codes import Code


def test_trouble_with_quotes_does_not_hide_that_of_the_house() -> None:
    status = MakerStatus()
    status.trouble, status.hindered = "", Counter([Code.INSUFFICIENT_FUNDS])
    status.house.trouble = "too little cash: deposit 77 USDC"

    assert MakerMetrics(status).trouble() == (
        "too little cash; markets: 1; the house: too little cash: deposit 77 USDC"
    )
