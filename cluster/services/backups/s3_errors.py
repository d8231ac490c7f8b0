"""Finds the reason in an error of the S3 library, which has many lines and may quote a request."""

import html
import re
from collections.abc import Iterable
from typing import Final, NamedTuple

from quorumbook.config.outgoing.messages import without_addresses

_ADVICE: Final = {
    "InvalidAccessKeyId": "the server does not know AWS_ACCESS_KEY_ID",
    "SignatureDoesNotMatch": "AWS_SECRET_ACCESS_KEY is wrong",
    "ExpiredToken": "AWS_SESSION_TOKEN has expired",
    "RequestTimeTooSkewed": "this machine's clock is wrong, or the server's; set it",
    "NoSuchBucket": "the bucket does not exist; create it first",
    "AccessDenied": "access is denied",
    "AuthorizationHeaderMalformed": "AWS_REGION is not the bucket's region",
}
"""By the code in the server's answer."""
_CAUSES: Final = {
    "redirect": "AWS_REGION is not the bucket's region",
    "TimedOut": "the server does not answer in time",
    "ConnectionRefused": "the server refuses the connection",
    "dns error": "the server's name is unknown",
    "No CA certificates": "this machine has no certificates: install the package ca-certificates",
    "UnknownIssuer": "the server's certificate is not trusted; AWS_CA_BUNDLE names its authority",
    "NotValidForName": "the server's certificate is for another name",
    "Expired": "the server's certificate has ended, or this machine's clock is ahead",
    "NotValidYet": "the server's certificate is not valid yet, or this machine's clock is behind",
    "InvalidContentType": "the server does not speak TLS on that port",
}
"""By a word in the library's message, where the server has not answered."""
_STATUS: Final = re.compile(r"status code: ((\d{3})[^:\n]*):?(.*)", re.DOTALL)
_LOCK: Final = re.compile(
    r"object ?lock|\bworm\b|retention|legal hold|immutab|\blocked", re.IGNORECASE
)
_LENGTH_MAX: Final = 300
_SECRET_LENGTH_MIN: Final = 8
"""Shorter ones are found in ordinary words."""


class Refusal(NamedTuple):
    """Why a request has failed."""

    status: int
    """0 if the server has not answered."""
    code: str
    reason: str

    @property
    def may_be_about_checksum(self) -> bool:
        """Whether the server may want a checksum, or may not know the one that was sent."""
        return self.status in {400, 501} and not self.is_lock

    @property
    def names_checksum(self) -> bool:
        """Whether the server says so."""
        return re.search("checksum|md5", self.reason, re.IGNORECASE) is not None

    @property
    def is_lock(self) -> bool:
        """Whether a lock protects the file. Servers differ in status and code for that."""
        return bool(self.status and _LOCK.search(self.reason) and not self.names_checksum)


def refusal_in(error: Exception, secrets: Iterable[str]) -> Refusal:
    """Return the server's own reason, or else the cause that the library names."""
    whole = str(error)
    for secret in secrets:
        if len(secret) >= _SECRET_LENGTH_MIN:
            whole = whole.replace(secret, "[hidden]")
    text, _, details = whole.partition("\n\nDebug source:")
    answer, code = _STATUS.search(text), _element(text, "Code")
    if answer is None and not code:
        cause = next((why for word, why in _CAUSES.items() if word in whole), "")
        # The innermost value of the details is the most exact, such as `CaUsedAsEndEntity`.
        inner = max(details.splitlines(), key=lambda one: len(one) - len(one.lstrip()), default="")
        own_words = without_addresses(f"{text} ({inner.strip(' ,')})")
        return Refusal(0, "", cause or _line(own_words).removesuffix(" ()"))
    if code:
        parts = [code, _element(text, "Message")]
        if server_time := _element(text, "ServerTime"):
            parts.append(f"its time is {server_time}")
    else:
        assert answer is not None
        parts = [answer[1], _line(re.sub(r"<[^>]*>", " ", answer[3]))]
    reason = f"the server says {': '.join(filter(None, parts))}"
    if advice := _ADVICE.get(code):
        reason = f"{advice} ({reason})"
    return Refusal(int(answer[2]) if answer else 200, code, reason)


def _element(text: str, name: str) -> str:
    found = re.search(f"<{name}>(.*?)</{name}>", text, re.DOTALL)
    return _line(html.unescape(found[1])) if found else ""


def _line(text: str) -> str:
    return " ".join("".join(one if one.isprintable() else " " for one in text).split())[
        :_LENGTH_MAX
    ]
