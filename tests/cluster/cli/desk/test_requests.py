"""What the desk decides without an exchange: who is admitted, and what an upload may name."""

from pathlib import Path

import pytest

from quorumbook.cluster.cli.desk.admission import LINK_SECONDS, Admission
from quorumbook.cluster.services.markets.file import read_form, read_upload
from quorumbook.cluster.services.markets.model import MarketsFileError


def bearing(secret: str) -> dict[bytes, bytes]:
    return {b"authorization": f"Bearer {secret}".encode()}


def test_link_works_once_and_is_no_token() -> None:
    admission = Admission(4_000)
    link = bearing(admission.link.partition("=")[2])
    assert not admission.has_token(link)
    assert not admission.has_token(bearing(""))
    assert admission.redeem(bearing("guess")) is None

    token = admission.redeem(link)

    assert token is not None
    assert admission.has_token(bearing(token))
    assert not admission.has_token(link)
    assert [admission.redeem(again) for again in (link, bearing(""), bearing(token))] == [None] * 3


def test_link_that_nobody_opens_ends() -> None:
    times = iter([0, LINK_SECONDS + 1])
    admission = Admission(4_000, lambda: next(times))

    assert admission.redeem(bearing(admission.link.partition("=")[2])) is None


@pytest.mark.parametrize("picture", ["/home/me/photo.png", "file:///a.png", "http://127.0.0.1/a"])
def test_page_cannot_publish_a_file_of_this_computer_as_a_picture(picture: str) -> None:
    with pytest.raises(MarketsFileError, match="column picture: the desk reads no"):
        read_upload("cup.csv", f"event,market,picture\nCup,Owls,{picture}\n".encode())
    with pytest.raises(MarketsFileError, match="column picture: the desk reads no"):
        read_form([{"event": "Cup", "market": "Owls", "picture": picture}])


def test_name_of_an_upload_is_never_opened(tmp_path: Path) -> None:
    file = tmp_path / "own.toml"
    file.write_text('[[markets]]\nevent = "Private"\nmarket = "Private"\n')

    found = read_upload(str(file), b'[[markets]]\nevent = "Sent"\nmarket = "Sent"\n')

    assert ([event.title for event in found.events], found.record) == (["Sent"], b"")


@pytest.mark.parametrize(
    "text",
    [
        '[[markets]]\nevent = "A"\nmarket = "A"\nsource = { url = "http://127.0.0.1/{KEY}" }',
        '[[series]]\nname = "a"',
        '[[matches]]\nname = "a"',
    ],
)
def test_upload_names_no_feed_to_which_its_preview_would_send_a_secret(text: str) -> None:
    with pytest.raises(MarketsFileError, match="the desk reads no picture and no feed"):
        read_upload("sent.toml", text.encode())
