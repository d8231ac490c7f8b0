"""A wallet's file may hold recovery words."""

from pathlib import Path
from typing import Final

import pytest

from quorumbook.cluster.runtime.local.secret_files import create
from quorumbook.cluster.services.settlement.signers.key_signers import KeySigner, read_key
from quorumbook.cluster.services.settlement.signers.signers import SignerError

WORDS: Final = [*["abandon"] * 11, "about"]
ADDRESS: Final = "9858effd232b4033e47d90003d41ec34ecaeda94"
"""What Ethereum wallets show for these words, the first example of BIP-39."""


def read(folder: Path, text: str) -> bytes:
    """Return the key of a file with this text."""
    create(folder / "words.txt", text.encode())
    return read_key(folder / "words.txt")


@pytest.mark.parametrize(
    "text",
    [
        " ".join(WORDS),
        ",\r\n".join(WORDS).title() + "\r\n",
        "  ".join(one[:4] for one in WORDS),
        "\n".join(f"{place}. {one}" for place, one in enumerate(WORDS, 1)),
        " ".join(f"{place}) {one}" for place, one in reversed(list(enumerate(WORDS, 1)))),
    ],
)
def test_words_as_people_write_them_give_the_standard_account(tmp_path: Path, text: str) -> None:
    assert KeySigner(read(tmp_path, text)).address.hex() == ADDRESS


@pytest.mark.parametrize(
    ("words", "reason"),
    [
        (WORDS[1:], "it has 11 words"),
        ([*WORDS[:4], "abandom", *WORDS[5:]], "word 5 is not among"),
        (WORDS[::-1], "one is wrong, or their order is"),
    ],
)
def test_mistake_is_named_without_any_word(tmp_path: Path, words: list[str], reason: str) -> None:
    with pytest.raises(SignerError, match=reason) as raised:
        read(tmp_path, " ".join(words))
    assert "aban" not in str(raised.value)
