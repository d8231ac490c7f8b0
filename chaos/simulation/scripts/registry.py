"""Every script by name."""

from typing import Final

from quorumbook.chaos.simulation.scripts.attested_apart import AttestedApart
from quorumbook.chaos.simulation.scripts.deposed_leader import DeposedLeader
from quorumbook.chaos.simulation.scripts.distant_nodes import DistantNodes
from quorumbook.chaos.simulation.scripts.figure_8 import Figure8
from quorumbook.chaos.simulation.scripts.lost_request import LostRequest
from quorumbook.chaos.simulation.scripts.new_fees import NewFees
from quorumbook.chaos.simulation.scripts.rival_lists import RivalLists
from quorumbook.chaos.simulation.scripts.script import Script
from quorumbook.chaos.simulation.scripts.short_log import ShortLog
from quorumbook.chaos.simulation.scripts.slow_links import SlowLinks
from quorumbook.chaos.simulation.scripts.slow_majority import SlowMajority, SlowMajorityOfFive
from quorumbook.chaos.simulation.scripts.stale_vote import StaleVote
from quorumbook.chaos.simulation.scripts.stopped_maker import StoppedMaker
from quorumbook.chaos.simulation.scripts.unaware_voter import UnawareVoter

SCRIPTS: Final[dict[str, type[Script]]] = {
    "figure-8": Figure8,
    "short-log": ShortLog,
    "stale-vote": StaleVote,
    "deposed-leader": DeposedLeader,
    "attested-apart": AttestedApart,
    "stopped-maker": StoppedMaker,
    "new-fees": NewFees,
    "lost-request": LostRequest,
    "unaware-voter": UnawareVoter,
    "rival-lists": RivalLists,
    "slow-links": SlowLinks,
    "slow-majority": SlowMajority,
    "slow-majority-of-five": SlowMajorityOfFive,
    "distant-nodes": DistantNodes,
}
