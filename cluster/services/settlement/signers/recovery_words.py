"""Recovery words (BIP-39), as the trading page and Ethereum wallets make them."""

import re
from typing import Final

from quorumbook.cluster.services.settlement.signers.signers import SignerError

_COUNTS: Final = (12, 15, 18, 21, 24)
_NUMBERED: Final = re.compile(r"(\d+)\W*([^\W\d]+)")
_WORD: Final = re.compile(r"[^\W\d]+")


def looks_like_words(text: str) -> bool:
    """Return whether a text is meant as words, and not as a key's digits or a keystore."""
    return (
        not text.startswith("{")
        and sum(len(one) > 2 for one in re.findall(r"\b[A-Za-z]+\b", text)) > 5
    )


def key_of_words(text: str) -> bytes:
    """Return the key of the first Ethereum account. Raises SignerError, which names no word.

    Capitals, commas and numbers are allowed, and the first four letters of a word are enough.
    """
    from eth_account.hdaccount import ETHEREUM_DEFAULT_PATH, key_from_seed
    from eth_account.hdaccount.mnemonic import Mnemonic

    english = Mnemonic()
    words = [english.expand_word(one) for one in _in_order(text.lower())]
    if len(words) not in _COUNTS:
        raise SignerError(f"it has {len(words)} words, and recovery words are usually 12 or 24")
    for place, word in enumerate(words, 1):
        if word not in english.wordlist:
            raise SignerError(f"word {place} is not among the English recovery words")
    if not english.is_mnemonic_valid(phrase := " ".join(words)):
        raise SignerError("the words do not fit together: one is wrong, or their order is")
    return key_from_seed(Mnemonic.to_seed(phrase), ETHEREUM_DEFAULT_PATH)


def _in_order(text: str) -> list[str]:
    """Return the words. The page shows two columns, so their numbers count where all have one."""
    words = _WORD.findall(text)
    numbered = {int(number): word for number, word in _NUMBERED.findall(text)}
    places = list(range(1, len(words) + 1))
    return [numbered[one] for one in places] if sorted(numbered) == places else words
