"""The period of a query, as `from` and `to`."""

from typing import Annotated

import msgspec
from msgspec import Meta

from quorumbook.client.history.moments import FOREVER_NS
from quorumbook.cluster.services.web.transport.http.problems import invalid

Time = Annotated[int, Meta(ge=0, le=1 << 42, description="Milliseconds since 1970")]


class PeriodQuery(msgspec.Struct, frozen=True, rename={"since": "from", "until": "to"}):
    """From a time on, and before another one."""

    since: Time | None = None
    until: Time | None = None

    def period(self) -> tuple[int, int]:
        """Return the start and the end in ns. Raises Problem."""
        since_ns = (self.since or 0) * 10**6
        until_ns = FOREVER_NS if self.until is None else self.until * 10**6
        if until_ns < since_ns:
            raise invalid("to", "the period ends before it begins")
        return since_ns, until_ns
