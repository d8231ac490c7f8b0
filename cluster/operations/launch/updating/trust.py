"""Replaces the certificate authority and the nodes' shared key on a server, in three steps.

Every server takes a step before any takes the next, so nodes and programs always accept each other.
Nodes read the new files without a restart. Each step may be repeated.
"""

from dataclasses import dataclass
from pathlib import Path

from cryptography.exceptions import InvalidSignature
from cryptography.x509 import load_pem_x509_certificate

from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import Proposal, Secrets, encode
from quorumbook.cluster.operations.launch.safes import AUTHORITIES as SHARED_AUTHORITIES
from quorumbook.cluster.operations.launch.safes import with_authority
from quorumbook.cluster.operations.launch.waiting import FixedTextError
from quorumbook.cluster.runtime.local import cluster_key, spare_certificates
from quorumbook.cluster.runtime.local.deployment import CLUSTER_KEY_SIZE
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.config.durable_files import write_whole
from quorumbook.node.audit.archive import seal_key
from quorumbook.node.tls.files import AUTHORITIES, CLIENTS, FOLDER, PEERS


@dataclass(frozen=True, slots=True)
class NewTrust:
    """Methods raise DeploymentError or OSError."""

    machine: Machine
    host: str
    proposal: Proposal
    secrets: Secrets

    def announce(self) -> None:
        """Accept the new authority and key beside the old ones."""
        if self._nodes():
            self._check()
        with self.machine.as_programs_user():
            for file in self._authorities():
                write_whole(file, with_authority(file.read_bytes(), self.proposal.authorities))
            for node in self._nodes():
                cluster_key.take_step(node, "announce", self.secrets.cluster_key)

    def switch(self) -> None:
        """Let the node show the new certificates and key."""
        secrets = self.secrets
        for node in self._nodes():
            replace(
                spare_certificates.spares_file(self.machine.data),
                encode(secrets.spare_certificates),
            )
            with self.machine.as_programs_user():
                write_whole(node / FOLDER / PEERS, secrets.peer_certificate_of(node))
                write_whole(node / FOLDER / CLIENTS, secrets.client_certificate)
                cluster_key.take_step(node, "switch", secrets.cluster_key)

    def drop(self) -> None:
        """Accept only the new authority and key."""
        with self.machine.as_programs_user():
            for file in self._authorities():
                write_whole(file, self.proposal.authorities)
            for node in self._nodes():
                cluster_key.take_step(node, "drop", self.secrets.cluster_key)
                seal_key(node)

    def _nodes(self) -> list[Path]:
        numbers = (one.number for one in self.proposal.nodes if one.host == self.host)
        return [self.machine.data / f"node-{number}" for number in numbers]

    def _authorities(self) -> list[Path]:
        files = [self.machine.data / SHARED_AUTHORITIES]
        files += [node / FOLDER / AUTHORITIES for node in self._nodes()]
        return [one for one in files if one.exists()]

    def _check(self) -> None:
        """Refuse secrets with which the node would be cut off."""
        secrets = self.secrets
        try:
            authority = load_pem_x509_certificate(self.proposal.authorities)
            for content in (secrets.peer_certificate, secrets.client_certificate):
                load_pem_x509_certificate(content).verify_directly_issued_by(authority)
        except ValueError, TypeError, InvalidSignature:
            raise FixedTextError("the letter lacks certificates of the new authority") from None
        if len(secrets.cluster_key) != CLUSTER_KEY_SIZE:
            raise FixedTextError("the letter lacks the nodes' new shared key")
