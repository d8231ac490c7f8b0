"""The certificates of a cluster, and the authority of its own that signs them.

    DATA/authority/authority.pem     its key and certificate
    DATA/authority/next.pem          of the authority that will take its place, during a change
    DATA/authority/authorities.pem   whom to believe: for clients elsewhere, no secret
    DATA/node-N/tls/                 what one node needs: see node.tls.files

All are files that only their owner may read, replaced whole: a node may read them at any moment.
"""

import ipaddress
from collections.abc import Iterable, Sequence
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Final, Literal, NamedTuple

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import (
    Encoding,
    NoEncryption,
    PrivateFormat,
    load_pem_private_key,
)
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from quorumbook.cluster.runtime.local.placement import nodes_elsewhere
from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config import Member
from quorumbook.config.sealed_files import read_unsealed
from quorumbook.node.tls.files import AUTHORITIES, CLIENTS, FOLDER, PEERS, peer_name

AUTHORITY_FOLDER: Final = "authority"
AUTHORITY_DAYS: Final = 3_650
NODE_DAYS: Final = 365
_OWN: Final = "authority.pem"
_NEXT: Final = "next.pem"
_BOTH: Final = (ExtendedKeyUsageOID.SERVER_AUTH, ExtendedKeyUsageOID.CLIENT_AUTH)
_CLOCKS_APART: Final = timedelta(hours=1)


class Signer(NamedTuple):
    """An authority that can sign."""

    key: ec.EllipticCurvePrivateKey
    certificate: x509.Certificate


class Shown(NamedTuple):
    """The public facts about a certificate."""

    name: str
    fingerprint: str
    """SHA-256 of the certificate."""
    ends: datetime
    file: Path


class Certificates:
    """Creates and replaces the certificates of the cluster in `root`."""

    def __init__(self, root: Path, members: Sequence[Member]) -> None:
        """Name the files of the nodes whose folders are here; nothing is read or written yet."""
        self._root = root
        self._folder = root / AUTHORITY_FOLDER
        self._others = nodes_elsewhere(root, members)
        # The rest were lost, or are on other machines.
        self._present = [one for one in members if (root / f"node-{one.number}").exists()]
        # Who still keeps the keys of a node elsewhere copies them there after a rotation.
        self._members = [
            one
            for one in self._present
            if one not in self._others or (self._of(one) / PEERS).exists()
        ]

    def can_sign(self) -> bool:
        """Return whether the authority's key is here."""
        return (self._folder / _OWN).exists()

    def last_step(self) -> Literal["announce", "switch", "drop"]:
        """Return how far a change of the authority is; "drop" if none is under way."""
        if len(self._believed()) == 1:
            return "drop"
        return "announce" if (self._folder / _NEXT).exists() else "switch"

    def files_for(self, member: Member) -> dict[str, bytes]:
        """Return new content for a node's folder `tls`, by file name, and write nothing."""
        return self._issued(member, self._signer(_OWN))

    def spares_for(self, member: Member) -> dict[str, list[str]]:
        """Return a node's keys and certificates for each later year, by file name."""
        signer, lives = self._signer(_OWN), range(2 * NODE_DAYS, AUTHORITY_DAYS + 1, NODE_DAYS)
        return {
            PEERS: [make_peer(signer, member.number, days).decode() for days in lives],
            CLIENTS: [make_client_port(signer, member.host, days).decode() for days in lives],
        }

    def make(self) -> list[Path]:
        """Create all missing certificates, and return the new files.

        Raises DeploymentError if only the authority's key is missing: nodes would not trust another
        one.
        """
        made = []
        if not self.can_sign():
            if self._others and (self._folder / AUTHORITIES).exists():
                raise DeploymentError(
                    f"nodes believe an authority whose key is not here: put {self._folder / _OWN} "
                    f"back. If you have no copy, remove {self._folder / AUTHORITIES}"
                )
            if any((self._of(member) / AUTHORITIES).exists() for member in self._members):
                raise DeploymentError(
                    f"nodes believe an authority whose key is not here: put {self._folder / _OWN} "
                    "back. If you have no copy, remove every node-N/tls: all get new ones then"
                )
            make_folder(self._folder)
            signer = make_authority()
            replace(self._folder / _OWN, _pem(signer.key, signer.certificate))
            replace(self._folder / AUTHORITIES, _public([signer.certificate]))
            made.append(self._folder / _OWN)
        signer = self._signer(_OWN)
        for member in self._members:
            folder = self._of(member)
            if not all((folder / name).exists() for name in (PEERS, CLIENTS, AUTHORITIES)):
                self._certify(member, signer)
                made.append(folder)
        return made

    def renew(self) -> None:
        """Give every node a new key and certificate."""
        signer = self._signer(_OWN)
        for member in self._members:
            self._certify(member, signer)

    def announce(self) -> None:
        """Create the next authority, and let all nodes trust both."""
        if len(self._believed()) > 1:
            raise DeploymentError("the authority is being changed already; `switch`, then `drop`")
        if not (self._folder / _NEXT).exists():  # Otherwise this step was interrupted.
            made = make_authority()
            replace(self._folder / _NEXT, _pem(made.key, made.certificate))
        self._believe([self._signer(name).certificate for name in (_OWN, _NEXT)])

    def switch(self) -> None:
        """Let the next authority sign for all nodes. Both are still trusted."""
        following = self._folder / _NEXT
        if not following.exists() or len(self._believed()) == 1:
            raise DeploymentError("no next authority is believed; `announce` makes one")
        signer = self._signer(_NEXT)
        for member in self._members:
            self._certify(member, signer)
        following.replace(self._folder / _OWN)

    def drop(self) -> None:
        """Stop trusting the old authority."""
        if (self._folder / _NEXT).exists() or len(self._believed()) == 1:
            raise DeploymentError("there is no old authority to drop; `announce`, then `switch`")
        self._believe([self._signer(_OWN).certificate])

    def shown(self) -> list[Shown]:
        """Return the certificates, the authority's first; empty for a cluster without any."""
        files = [self._folder / _OWN, self._folder / _NEXT]
        files += [self._of(member) / name for member in self._members for name in (PEERS, CLIENTS)]
        return [_show(self._root, file) for file in files if file.exists()]

    def _of(self, member: Member) -> Path:
        return self._root / f"node-{member.number}" / FOLDER

    def _signer(self, name: str) -> Signer:
        file = self._folder / name
        try:
            content = read_unsealed(file)
            key = load_pem_private_key(content, password=None)
            certificate = x509.load_pem_x509_certificate(content)
        except FileNotFoundError:
            raise DeploymentError(
                f"there is no {file}; `quorumbook keys issue-certificates` creates an authority"
            ) from None
        except ValueError as error:
            raise DeploymentError(f"{file} holds no authority: {error}") from error
        assert isinstance(key, ec.EllipticCurvePrivateKey)
        return Signer(key, certificate)

    def _believed(self) -> list[x509.Certificate]:
        file = self._folder / AUTHORITIES
        if not file.exists():
            raise DeploymentError(
                f"there is no {file}; `quorumbook keys issue-certificates` creates an authority"
            )
        return x509.load_pem_x509_certificates(file.read_bytes())

    def _believe(self, authorities: Iterable[x509.Certificate]) -> None:
        content = _public(authorities)
        for member in self._present:
            if member in self._members or (self._of(member) / AUTHORITIES).exists():
                replace(self._of(member) / AUTHORITIES, content)
        replace(self._folder / AUTHORITIES, content)

    def _certify(self, member: Member, signer: Signer) -> None:
        folder = self._of(member)
        make_folder(folder)
        for name, content in self._issued(member, signer).items():
            replace(folder / name, content)

    def _issued(self, member: Member, signer: Signer) -> dict[str, bytes]:
        return {
            AUTHORITIES: _public(self._believed()),
            PEERS: make_peer(signer, member.number),
            CLIENTS: make_client_port(signer, member.host),
        }


def make_authority(days: int = AUTHORITY_DAYS) -> Signer:
    """Return a new authority, whose name no other has."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = _name(f"Quorumbook authority {x509.random_serial_number() >> 96:016x}")
    built = _build(key, name, name, key, days).add_extension(
        x509.BasicConstraints(ca=True, path_length=0), critical=True
    )
    return Signer(
        key, built.add_extension(_usage(signs=True), critical=True).sign(key, hashes.SHA256())
    )


def make_peer(signer: Signer, node: int, days: int = NODE_DAYS) -> bytes:
    """Return a key and the certificate that identifies node `node` to other nodes, as PEM."""
    return _issue(signer, peer_name(node), [x509.DNSName(peer_name(node))], _BOTH, days)


def make_client_port(signer: Signer, host: str, days: int = NODE_DAYS) -> bytes:
    """Return a key and the certificate of the client port at `host`, as PEM."""
    names: list[x509.GeneralName] = []
    try:
        names.append(x509.IPAddress(ipaddress.ip_address(host)))
    except ValueError:
        names.append(x509.DNSName(host))
    if host in {"127.0.0.1", "::1"}:
        names.append(x509.DNSName("localhost"))
    return _issue(signer, host, names, _BOTH[:1], days)


def _issue(
    signer: Signer,
    name: str,
    names: list[x509.GeneralName],
    purposes: Iterable[x509.ObjectIdentifier],
    days: int,
) -> bytes:
    key = ec.generate_private_key(ec.SECP256R1())
    built = (
        _build(key, _name(name[:64]), signer.certificate.subject, signer.key, days)
        .add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
        .add_extension(_usage(signs=False), critical=True)
        .add_extension(x509.ExtendedKeyUsage(purposes), critical=False)
        .add_extension(x509.SubjectAlternativeName(names), critical=False)
    )
    return _pem(key, built.sign(signer.key, hashes.SHA256()))


def _build(
    key: ec.EllipticCurvePrivateKey,
    subject: x509.Name,
    issuer: x509.Name,
    signer: ec.EllipticCurvePrivateKey,
    days: int,
) -> x509.CertificateBuilder:
    now = datetime.now(UTC)
    ends = now + timedelta(days=days)
    own, above = key.public_key(), signer.public_key()
    return (
        x509.CertificateBuilder()
        .subject_name(subject)
        .issuer_name(issuer)
        .public_key(own)
        .serial_number(x509.random_serial_number())
        .not_valid_before(min(now, ends) - _CLOCKS_APART)
        .not_valid_after(ends)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(own), critical=False)
        .add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(above), critical=False)
    )


def _usage(*, signs: bool) -> x509.KeyUsage:
    return x509.KeyUsage(
        digital_signature=not signs,
        content_commitment=False,
        key_encipherment=False,
        data_encipherment=False,
        key_agreement=False,
        key_cert_sign=signs,
        crl_sign=signs,
        encipher_only=False,
        decipher_only=False,
    )


def _name(common: str) -> x509.Name:
    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, common)])


def _pem(key: ec.EllipticCurvePrivateKey, certificate: x509.Certificate) -> bytes:
    private = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    return private + certificate.public_bytes(Encoding.PEM)


def _public(certificates: Iterable[x509.Certificate]) -> bytes:
    return b"".join(one.public_bytes(Encoding.PEM) for one in certificates)


def _show(root: Path, file: Path) -> Shown:
    certificate = x509.load_pem_x509_certificate(read_unsealed(file))
    name = str(file.relative_to(root).with_suffix(""))
    digest = certificate.fingerprint(hashes.SHA256()).hex()
    return Shown(name, digest, certificate.not_valid_after_utc, file)
