"""A founder's own translations of the trading page."""

import hashlib
import re
from pathlib import Path
from typing import Final, NamedTuple

import msgspec
import structlog

from quorumbook.config import ConfigError
from quorumbook.config.text_files import TextFileError, read_text

_TEXTS: Final = Path(__file__).parents[4] / "web/page/dist/texts.json"
_TAG: Final = re.compile(r"[a-z]{2,3}(-[A-Z][a-z]{3})?(-[A-Z]{2}|-[0-9]{3})?")
_VALUE: Final = re.compile(r"\{[0-9]+\}")
_FORM: Final = 'write it as {"fr": {"Buy": "Acheter"}}'
_log = structlog.get_logger()


class Language(NamedTuple):
    """The file that the page loads for one language."""

    tag: str
    path: str
    content: bytes


def read_languages(file: Path) -> list[Language]:
    """Return the languages in the file of the setting `translations`. Raises ConfigError."""
    try:
        given = msgspec.json.decode(read_text(file), type=dict[str, dict[str, str]])
    except OSError as error:
        raise ConfigError(str(file), f"it cannot be read: {error.strerror}") from error
    except TextFileError as error:
        raise ConfigError(str(file), error.reason) from error
    except msgspec.DecodeError as error:
        raise ConfigError(str(file), f"{error}; {_FORM}, in UTF-8") from error
    try:
        return [_language(tag, texts) for tag, texts in given.items()]
    except ValueError as error:
        raise ConfigError(str(file), str(error)) from error


def _language(tag: str, given: dict[str, str]) -> Language:
    if not _TAG.fullmatch(tag) or tag == "en":
        raise ValueError(f"{tag!r} is not the tag of another language, such as fr or zh-TW")
    texts = {english: text for english, text in given.items() if text.strip()}
    for english, text in texts.items():
        if sorted(values := _VALUE.findall(english)) != sorted(_VALUE.findall(text)):
            wanted = ", ".join(values) or "no value"
            raise ValueError(f"{tag}: the translation of {english!r} must have {wanted}")
    # An upgrade may reword a text, which must not keep the web process from starting.
    known = msgspec.json.decode(_TEXTS.read_bytes()).keys()
    if known != texts.keys():
        unknown, missing = sorted(texts.keys() - known), len(known - texts.keys())
        _log.warning("translations_differ", language=tag, unknown=unknown, missing=missing)
    content = msgspec.json.encode(texts)
    return Language(tag, f"assets/{tag}-{hashlib.sha256(content).hexdigest()[:8]}.json", content)
