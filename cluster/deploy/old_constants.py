"""Released constants that the table has replaced. Only `quorumbook._old_names` reads them."""

from typing import Final

from quorumbook.cluster.deploy.programs import CLAIMER, MAKER, RESOLVER, WEB

CLAIMER_FOLDER: Final = CLAIMER.folder
CLAIMER_PORT: Final = CLAIMER.port
MAKER_PORT: Final = MAKER.port
RESOLVER_PORT: Final = RESOLVER.port_of(0, 0)
WEB_PORT: Final = WEB.port
