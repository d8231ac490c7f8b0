"""A small public file, and its operators' keys. Its hosts are reserved for documentation."""

from nacl.signing import SigningKey

from quorumbook.contracts.addresses import checksummed

KEYS = [SigningKey(bytes([number]) * 32) for number in (1, 2, 3)]
PUBLIC = [bytes(key.verify_key).hex() for key in KEYS]
GUARDIAN = checksummed(b"\xab" * 20)
RELEASE = "5" * 64
EXAMPLE = f"""\
url = "https://trade.example"
release = "{RELEASE}"
backups = "s3://backups/first"
[operators]
first = "{PUBLIC[0]}"
second = "{PUBLIC[1]}"
third = "{PUBLIC[2]}"
[hosts]
nodes = [
  "192.0.2.11", "192.0.2.12", "192.0.2.13",
]
web = ["192.0.2.4"]
[vault]
guardian = "{GUARDIAN}"
fee_owner = "0x{"cd" * 20}"
"""
REFUSALS = 'withdrawal_delay = "10m"\n[limits]\nresume_seconds = 0\n[alerts]\npager = "none"\n'
"""What a launch on a public chain needs at the end of the example."""
