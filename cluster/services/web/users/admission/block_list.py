"""The file with blocked wallets and IP networks."""

import asyncio
import re
from dataclasses import dataclass, field
from ipaddress import IPv4Network, IPv6Address, IPv6Network, ip_address, ip_network
from pathlib import Path
from typing import Final

import structlog

from quorumbook.config import ConfigError
from quorumbook.config.text_files import TextFileError, printable, read_text

CHECK_SECONDS: Final = 1.0
_PROBLEMS_SHOWN: Final = 5
_SEPARATORS: Final = re.compile(r"""[\s,;|"'“”‘’()\[\]<>\u200b\ufeff]+""")  # noqa: RUF001 - typographic quotes
_CELL_SEPARATORS: Final = re.compile(r"[,;|\t]")
_COMMENT: Final = re.compile(r'((?:"[^"]*"|[^#])*+)#(.*)')
"""What stands before the first `#` outside quotes, and after it."""
_WALLET: Final = re.compile(r"(?:0x)?([0-9a-f]{40})")
_TRANSACTION: Final = re.compile(r"0x[0-9a-f]{64}")
_LIKE_ADDRESS: Final = re.compile(
    r"\b0x|[0-9a-f]{30}|\.eth$|\d+(\.[\d*]+){3}|\.\d+/\d|::|(:\w+){4}"
)
"""Such a word is a mistyped entry, not a note."""
_RANGE: Final = re.compile(r"(\d+\.){3}\d+\s*(-|\u2013|to)\s*(\d+\.){3}\d+")
_HEADING: Final = re.compile(r"\b(address|wallet|ips?\b|network|block|sanction|sep=)")
_log = structlog.get_logger()


@dataclass(slots=True)
class Entries:
    """What a list names, and the lines that could not be read."""

    wallets: set[bytes] = field(default_factory=set)
    networks: set[IPv4Network | IPv6Network] = field(default_factory=set)
    problems: list[str] = field(default_factory=list)

    @property
    def failure(self) -> str:
        """Return the first problems as one text; "" if there are none."""
        more = len(self.problems) - _PROBLEMS_SHOWN
        return "; ".join(self.problems[:_PROBLEMS_SHOWN]) + (f"; {more} more" if more > 0 else "")


def read_entries(file: Path) -> Entries:
    """Return the entries of a file. One that cannot be read has only a problem."""
    try:
        return parse_entries(read_text(file))
    except TextFileError as error:
        return Entries(problems=[error.reason])
    except OSError as error:
        return Entries(problems=[error.strerror or str(error)])


def parse_entries(text: str) -> Entries:
    """Return the entries of a plain list or a table. Other words in their lines are notes."""
    found = Entries()
    for number, line in enumerate(text.split("\n"), 1):
        content, comment = _split_comment(line.lower())
        words = [one for one in _SEPARATORS.split(content) if one]
        others = [one for one in words if not _add(found, one.rstrip("."))]
        wrong = [
            one for one in others if _LIKE_ADDRESS.search(one) and not _TRANSACTION.fullmatch(one)
        ]
        has_hidden_entry = any(map(_is_entry, _SEPARATORS.split(comment)))
        is_first = not (found.wallets or found.networks or has_hidden_entry)
        is_heading = is_first and _HEADING.search(content)
        if _RANGE.search(content):
            found.problems.append(f"line {number}: write a range as a network, as in 192.0.2.0/24")
        elif wrong or (words and others == words and not is_heading):
            shown = printable(wrong[0] if wrong else line.strip())[:80]
            found.problems.append(
                f"line {number}: '{shown}' is no wallet's address (0x and 40 digits), IP address "
                "or network; begin a comment with #"
            )
    return found


def _split_comment(line: str) -> tuple[str, str]:
    """Return a line without its comment, and that comment.

    Spreadsheets write `#` into cells too, as in "#N/A". A list that drops such a row blocks nobody,
    so a later cell with only an entry shows that the sign has begun no comment.
    """
    found = _COMMENT.fullmatch(line)
    if found is None:
        return line, ""
    before, comment = found.groups()
    first_word = _SEPARATORS.split(comment.lstrip("#"))[0]
    is_commented_out = not before.strip() and (comment[:1].isspace() or _is_entry(first_word))
    cells = (cell.strip().strip("\"'") for cell in _CELL_SEPARATORS.split(comment)[1:])
    entries = [] if is_commented_out else [cell for cell in cells if _is_entry(cell)]
    return " ".join([before, *entries]), comment


def _is_entry(word: str) -> bool:
    return not word.isdigit() and _add(Entries(), word)


def _add(entries: Entries, word: str) -> bool:
    """Add what a word names, and return whether it names something."""
    if wallet := _WALLET.fullmatch(word):
        entries.wallets.add(bytes.fromhex(wallet[1]))
        return True
    try:
        network = ip_network(word, strict=False)
    except ValueError:
        return False
    mapped = network.network_address.ipv4_mapped if isinstance(network, IPv6Network) else None
    entries.networks.add(ip_network((mapped, network.prefixlen - 96)) if mapped else network)
    return True


class BlockList:
    """Follows the file. While it has a problem, entries are added but none is removed."""

    def __init__(self, file: Path) -> None:
        """Read the file. Raises ConfigError."""
        self._file = file
        self._read_state = self._seen_state = self._state()
        self._entries = read_entries(file)
        if self._entries.problems:
            raise ConfigError(str(file), self._entries.failure)
        self._prefixes = _prefixes_of(self._entries)

    @property
    def failure(self) -> str:
        """Return what is wrong with the file now; "" if nothing is."""
        return self._entries.failure

    def has_wallet(self, address: bytes) -> bool:
        """Return whether a wallet is blocked."""
        return address in self._entries.wallets

    def has_peer(self, peer: str) -> bool:
        """Return whether an IP address is blocked, with one look-up for each size of network."""
        if not self._prefixes:
            return False
        address = ip_address(peer)
        if isinstance(address, IPv6Address):
            address = address.ipv4_mapped or address
        return any(
            version == address.version and int(address) >> host_bits in prefixes
            for (version, host_bits), prefixes in self._prefixes.items()
        )

    async def run(self) -> None:
        """Read the file whenever it has changed."""
        while True:
            await asyncio.sleep(CHECK_SECONDS)
            await asyncio.to_thread(self.check)

    def check(self) -> None:
        """Read a changed file once it is as at the last check, and so not half written."""
        before, self._seen_state = self._seen_state, self._state()
        if self._seen_state != before or before == self._read_state:
            return
        entries = read_entries(self._file)
        if self._state() != before:
            return
        if entries.problems:
            entries.wallets |= self._entries.wallets
            entries.networks |= self._entries.networks
            _log.error("block_list_invalid", file=str(self._file), reason=entries.failure)
        else:
            counts = {"wallets": len(entries.wallets), "networks": len(entries.networks)}
            _log.info("block_list_read", file=str(self._file), **counts)
        self._entries, self._prefixes, self._read_state = entries, _prefixes_of(entries), before

    def _state(self) -> tuple[int, ...]:
        try:
            found = self._file.stat()
        except OSError:
            return ()
        return found.st_ino, found.st_size, found.st_mtime_ns, found.st_ctime_ns


def _prefixes_of(entries: Entries) -> dict[tuple[int, int], set[int]]:
    """Return the networks' leading bits, by IP version and number of host bits."""
    prefixes: dict[tuple[int, int], set[int]] = {}
    for one in entries.networks:
        host_bits = one.max_prefixlen - one.prefixlen
        known = prefixes.setdefault((one.version, host_bits), set())
        known.add(int(one.network_address) >> host_bits)
    return prefixes
