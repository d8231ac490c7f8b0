"""The side of an invited machine or operator: it reads letters, and believes only signatures."""

from collections.abc import Callable, Collection
from typing import Final

from nacl.signing import SigningKey

from quorumbook.cluster.operations.launch.invitations import parse_invitation
from quorumbook.cluster.operations.launch.messages import (
    Agreement,
    Answer,
    Letter,
    Purpose,
    digest_of,
)
from quorumbook.cluster.operations.launch.waiting import FixedTextError, Waits, retried

ALL_KEYS: Final = "all machines to join; the first operator's `launch` names the missing ones"


class Guest:
    """The holder of one invitation. All methods raise FixedTextError."""

    def __init__(self, invitation: str) -> None:
        self.invitation: Final = parse_invitation(invitation)
        self.name: Final = self.invitation.name

    def letter(
        self, awaited: str = "", is_enough: Callable[[Letter], object] = lambda _: True
    ) -> Waits[Letter]:
        """Wait for a letter that has what the next step needs."""
        while True:
            content = yield from retried("the bucket", self.invitation.read_letter)
            writer, letter = self.invitation.unwrap(content, Letter)
            proposal = letter.agreement.proposal
            if digest_of(proposal) != self.invitation.proposal_hash:
                raise FixedTextError(
                    "the bucket has another proposal than this invitation names, or the first "
                    "operator runs another release"
                )
            if writer != proposal.file.operators.get(proposal.first_operator):
                raise FixedTextError("the letter is not from the first operator")
            if is_enough(letter):
                return letter
            yield awaited

    def answer(self, answer: Answer, key: SigningKey) -> Waits[None]:
        """Replace the earlier answer."""
        content = self.invitation.wrap(answer, key)
        yield from retried("the bucket", lambda: self.invitation.write_answer(content))

    def signed_letter(
        self, purpose: Purpose, compared: Agreement, operators: Collection[str]
    ) -> Waits[Letter]:
        """Wait until a quorum of these operators has signed what people have compared."""
        needed = compared.proposal.signatures_needed
        operators = set(operators) & compared.proposal.deciders

        def has_quorum(letter: Letter) -> bool:
            found, signatures = letter.agreement, letter.signatures.get(purpose, {})
            if not signatures:
                return False
            if found.fingerprint != compared.fingerprint or compared.vault not in {"", found.vault}:
                raise FixedTextError("the first operator has changed a key or the vault meanwhile")
            if len(found.signed_by(purpose, signatures, operators)) < needed:
                raise FixedTextError(f"no {needed} operators whom this machine knows have signed")
            return True

        what = "approve" if purpose == "approved" else "check the running nodes"
        return self.letter(f"the operators to {what}", has_quorum)
