"""Makes the client's wheel from this installation, so that a user needs no copy of the project.

It has the same bytes in every web process of one release, so users can pin its hash.
"""

from base64 import urlsafe_b64encode
from collections import defaultdict
from hashlib import sha256
from importlib.metadata import Distribution, distribution, distributions
from io import BytesIO
from typing import Final
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from quorumbook.cluster.runtime.client_package import sources

_WHEEL: Final = (
    b"Wheel-Version: 1.0\nGenerator: quorumbook\nRoot-Is-Purelib: true\nTag: py3-none-any\n"
)


def wheel_name(version: str) -> str:
    """Return the name of the file. Installers read the version from it."""
    return f"quorumbook_client-{version}-py3-none-any.whl"


def make_wheel(version: str) -> bytes:
    """Return the wheel. This reads all of the client's sources, which takes about a second."""
    project, folder = distribution("quorumbook"), f"quorumbook_client-{version}.dist-info"
    files = dict(sorted(sources.package_files().items()))
    # A checkout also has the metadata that its build has left, which lacks the licence.
    licences = (one.read_text("licenses/LICENSE") for one in distributions(name="quorumbook"))
    files["quorumbook/LICENSE"] = next(filter(None, licences)).encode()
    files |= {f"{folder}/METADATA": _metadata(project, version), f"{folder}/WHEEL": _WHEEL}
    record = [f"{name},sha256={_digest(content)},{len(content)}" for name, content in files.items()]
    files[f"{folder}/RECORD"] = "\n".join([*record, f"{folder}/RECORD,,", ""]).encode()
    wheel = BytesIO()
    with ZipFile(wheel, "w") as archive:
        for name, content in files.items():
            entry = ZipInfo(name)  # Its date is always the same.
            entry.external_attr = 0o100644 << 16
            archive.writestr(entry, content, ZIP_DEFLATED)
    return wheel.getvalue()


def _metadata(project: Distribution, version: str) -> bytes:
    by_extra = defaultdict(list)
    for line in project.requires or ():
        requirement, _, extra = line.partition("; extra == ")
        by_extra[extra.strip("\"'")].append(requirement)
    needed, extras = sources.requirements(by_extra[""], by_extra)
    lines = [
        "Metadata-Version: 2.4",
        "Name: quorumbook-client",
        f"Version: {version}",
        "Summary: Trade on a Quorumbook exchange: the client alone, without a node",
        "License-Expression: Apache-2.0",
        "Requires-Python: >=3.14",
        *(f"Requires-Dist: {one}" for one in needed),
    ]
    for extra, own in extras.items():
        lines += [f"Provides-Extra: {extra}"]
        lines += [f'Requires-Dist: {one}; extra == "{extra}"' for one in own]
    return "\n".join([*lines, ""]).encode()


def _digest(content: bytes) -> str:
    return urlsafe_b64encode(sha256(content).digest()).rstrip(b"=").decode()
