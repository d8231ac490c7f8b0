"""Operations with which moderators decide who may join."""

from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.client.history.database import Transaction
from quorumbook.cluster.runtime.catalogue import play_tables
from quorumbook.cluster.runtime.catalogue.moderation_tables import add_request
from quorumbook.cluster.runtime.catalogue.play_tables import Invitation
from quorumbook.cluster.runtime.catalogue.store import now_ms
from quorumbook.cluster.runtime.parsing.joiners import without_joiners
from quorumbook.cluster.services.web.api.moderation.requests import (
    require_founder,
    require_moderator,
)
from quorumbook.cluster.services.web.api.routes.devices import NewLink
from quorumbook.cluster.services.web.api.routes.session import Ended
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.transport.http.lists import Page, PageQuery
from quorumbook.cluster.services.web.transport.http.problems import invalid, not_found
from quorumbook.cluster.services.web.users.members.allowances import (
    is_founder,
    require_invitation_allowed,
)
from quorumbook.cluster.services.web.users.members.dismissal import invitation_label, require_rights

operations: Final = Operations("Moderators")
_INVITATION_MS: Final = 7 * 86_400_000
_OFFSET_MAX: Final = 1 << 31


class Joining(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """With `invitation_only`, a new member needs an invitation, and strangers read nothing."""

    invitation_only: bool


class InvitationQuery(msgspec.Struct, frozen=True):
    """`label` says whom the invitation is for. The server adds who has made it."""

    label: Annotated[str, Meta(max_length=60)] = ""


class InvitationView(msgspec.Struct, frozen=True):
    """An invitation with which somebody can still join. `expires_at` is null for never."""

    code: str
    label: str
    places: int
    used: int
    expires_at: int | None


class InvitationCode(msgspec.Struct, forbid_unknown_fields=True):
    """The code of an invitation, or its link."""

    invitation: Annotated[str, Meta(max_length=500)]


@operations.put("/v1/moderation/joining", for_play_money=True)
async def change_joining(call: Call, body: Joining) -> Joining:
    """Change who may join. Needs a founder."""
    by = await require_founder(call)

    def change(transaction: Transaction) -> None:
        require_rights(transaction, by)
        if play_tables.read_settings(transaction).invitation_only != body.invitation_only:
            play_tables.change_settings(transaction, invitation_only=body.invitation_only)
            action = "require_invitations" if body.invitation_only else "admit_everybody"
            add_request(transaction, by, action, "", {}, state="done")

    await call.services.play.write(change)
    return body


@operations.post("/v1/moderation/invitations", for_play_money=True)
async def create_invitation(call: Call, query: InvitationQuery) -> NewLink:
    """Make a link with which one person can join, within a week."""
    by, expires_at = await require_moderator(call), now_ms() + _INVITATION_MS
    if not without_joiners(query.label).isprintable():
        raise invalid("label", "the label has a character that cannot be seen")
    maker = invitation_label(call.caller.account) if by else "from the founder"
    label = ", ".join(filter(None, (query.label.strip(), maker)))

    def add(transaction: Transaction) -> str:
        require_rights(transaction, by)
        require_invitation_allowed(transaction, by)
        add_request(transaction, by, "invite", "", {}, state="done")
        return play_tables.add_invitation(transaction, label, 1, expires_at)

    return NewLink(f"/?invitation={await call.services.play.write(add)}", expires_at)


@operations.get("/v1/moderation/invitations", Access.TRADE, for_play_money=True)
async def list_invitations(call: Call, query: PageQuery) -> Page[InvitationView]:
    """List the invitations that still work.

    The newest is first. Only a founder sees those of others.
    """
    by, offset = await require_moderator(call), min(query.cursor or 0, _OFFSET_MAX)

    def read(transaction: Transaction) -> list[Invitation]:
        ending = _ending_of_labels(call, transaction, by)
        return play_tables.working_invitations(transaction, ending, offset, query.limit + 1)

    found = await call.services.play.read(read)
    views = [
        InvitationView(row.code, row.label, row.places, row.used, row.expires_at or None)
        for row in found[: query.limit]
    ]
    return Page(views, str(offset + query.limit) if len(found) > query.limit else None)


@operations.post("/v1/moderation/invitations/revoke", for_play_money=True)
async def revoke_invitation(call: Call, body: InvitationCode) -> Ended:
    """Revoke an invitation.

    Those who have used it stay. Only a founder revokes those of others.
    """
    by = await require_moderator(call)

    def revoke(transaction: Transaction) -> None:
        require_rights(transaction, by)
        found = play_tables.find_invitation(transaction, body.invitation)
        if found is None or not found.label.endswith(_ending_of_labels(call, transaction, by)):
            raise not_found("invitation")
        if not found.has_ended:
            play_tables.end_invitation(transaction, found.code)
            add_request(transaction, by, "revoke_invitation", "", {}, state="done")

    await call.services.play.write(revoke)
    return Ended()


def _ending_of_labels(call: Call, transaction: Transaction, by: bytes) -> str:
    """Return how the labels of the invitations end that somebody may see.

    With the codes of others, a moderator could exceed their own allowance, even after a dismissal.
    """
    return "" if is_founder(transaction, by) else invitation_label(call.caller.account)
