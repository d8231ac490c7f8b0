"""Options whose value is a host and a port."""

import click

from quorumbook.client.transport.connection import Address


class Place(click.ParamType[Address]):
    """HOST:PORT, with brackets around an IPv6 address."""

    name = "host:port"

    def convert(
        self, value: object, param: click.Parameter | None, ctx: click.Context | None
    ) -> Address:
        """Return the address."""
        if isinstance(value, Address):
            return value
        host, _, port = str(value).rpartition(":")
        if not host or not port.isascii() or not port.isdigit() or not 0 < int(port) < 1 << 16:
            self.fail(f"{value!r} is not like 10.0.0.1:7410", param, ctx)
        return Address(host.removeprefix("[").removesuffix("]"), int(port))


metrics_option = click.option(
    "--metrics", type=Place(), metavar="HOST:PORT", help="Where to serve metrics for Prometheus."
)
