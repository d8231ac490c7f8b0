"""Chromium's virtual authenticator, in place of a phone's passkeys."""

from typing import Any

from playwright.sync_api import Page


def on_localhost(url: str) -> str:
    """Return an address of this machine under which passkeys work."""
    return url.replace("//127.0.0.1:", "//localhost:")


class Authenticator:
    """Confirms every request of one page."""

    def __init__(self, page: Page, *, has_prf: bool = True) -> None:
        """Without `has_prf`, its passkeys have no secret, as on older devices."""
        self._session = page.context.new_cdp_session(page)
        self._session.send("WebAuthn.enable")
        options = {
            "protocol": "ctap2",
            "ctap2Version": "ctap2_1",
            "transport": "internal",
            "hasResidentKey": True,
            "hasUserVerification": True,
            "isUserVerified": True,
            "hasPrf": has_prf,
        }
        self._own = self._session.send("WebAuthn.addVirtualAuthenticator", {"options": options})

    def passkeys(self) -> list[Any]:
        """Return all that it holds."""
        return list(self._session.send("WebAuthn.getCredentials", self._own)["credentials"])

    def confirm(self, *, does: bool) -> None:
        """Say whether its owner is recognised from now on."""
        self._session.send("WebAuthn.setUserVerified", {**self._own, "isUserVerified": does})

    def lose(self) -> None:
        """Delete all passkeys."""
        self._session.send("WebAuthn.clearCredentials", self._own)
