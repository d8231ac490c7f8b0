"""A founder's site: its settings, colours, pictures and tags."""

import asyncio
import json
import re
import time
from html import unescape
from io import BytesIO
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st
from PIL import Image

from quorumbook.cluster.operations.deploy.description import read_site
from quorumbook.cluster.operations.deploy.saved_file import keep_named_files, save
from quorumbook.cluster.operations.deploy.web import prepare_web
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.cluster.services.web.server import PAGES
from quorumbook.cluster.services.web.settings.site import colors
from quorumbook.cluster.services.web.settings.site.appearance import Appearance
from quorumbook.cluster.services.web.settings.site.settings import SiteSettings, load_site
from quorumbook.cluster.services.web.settings.web_settings import load_settings
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.login.server_key import read_server_key
from quorumbook.cluster.services.web.users.login.wallet_login import check_answer, make_challenge
from quorumbook.config import ConfigError
from tests.support.web.browser import Wallet

WEB = 'nodes = ["127.0.0.1:1"]\nkey = "k"\nserver_key = "s"\ndatabase = "d"\n[rates]\nreads = 5\n'
SVG = """<?xml version="1.0"?><svg xmlns="http://www.w3.org/2000/svg" width="30mm" height="10mm"
viewBox="0 0 30 10"><script>alert(1)</script><circle cx="5" cy="5" r="5" fill="{0}"/>
<rect x="10" width="20" height="10" fill="{0}"/></svg>"""


def write(folder: Path, text: str, name: str = "site.toml") -> Path:
    """Write a text file, and return its path."""
    (folder / name).write_text(text)
    return folder / name


def picture_of(appearance: Appearance, name: str) -> Image.Image:
    """Return one of the served pictures."""
    return Image.open(BytesIO(appearance.files[name]))


def test_site_is_a_table_or_a_file_with_or_without_its_heading(tmp_path: Path) -> None:
    text = 'name = "Acme"\nlogo = "a.png"\nlinks = { Help = "/docs" }\n'
    expected = SiteSettings("Acme", logo=str(tmp_path / "a.png"), links={"Help": "/docs"})

    assert load_settings(write(tmp_path, f"{WEB}[site]\n{text}", "web.toml")).site == expected
    for heading in ("", "[site]\n"):
        write(tmp_path, heading + text)
        assert load_settings(write(tmp_path, f'site = "site.toml"\n{WEB}', "w")).site == expected


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ('colour = "#123"', "no setting `colour`; did you mean `color`?"),
        ('zzz = "1"', "there are name, headline"),
        ('color = "red"', "`color`: 'red' is not a colour"),
        ('yes_color = "#123;}"', "`yes_color`: '#123;}' is not a colour"),
        ("name = 7", "`name` must be a text in quotes"),
        ('name = " "', "`name` is empty"),
        (f'name = "{"n" * 41}"', "`name` has 41 characters, and may have 40"),
        ('logo = "https://example.org/a.png"', "`logo` must be a file"),
        ('logo = "none.png"', "none.png cannot be read: No such file"),
        ('preview = "site.toml"', "is not a PNG, JPEG, WebP, GIF or SVG picture"),
        ('dark_logo = "a.png"', "`dark_logo` needs `logo`"),
        ('links = ["https://example.org"]', "write `links` as a table"),
        ('links = { Chat = "example.org" }', "'Chat' needs an address that begins with https://"),
        ('links = { Chat = "javascript:alert(1)" }', "'Chat' needs an address"),
        ('links = { "" = "/docs" }', "a link's label has 1 to 40 characters"),
        ('[links]\nlogo = "a.png"', "if `logo` is a setting, move it above the links"),
    ],
)
def test_bad_setting_is_named(tmp_path: Path, text: str, message: str) -> None:
    with pytest.raises(ConfigError, match=re.escape(message)):
        read_site(write(tmp_path, text))


@pytest.mark.parametrize(
    ("content", "message"),
    [
        ("<svg", "is damaged"),
        ('<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 1 1"/>', "shows nothing"),
    ],
)
def test_unusable_svg_is_refused(tmp_path: Path, content: str, message: str) -> None:
    with pytest.raises(ConfigError, match=message):
        Appearance(SiteSettings(logo=str(write(tmp_path, content, "a.svg"))))


def test_texts_are_never_markup() -> None:
    text = '"><script>&amp;'
    tags = Appearance(SiteSettings(text, text, text, links={text: "/docs"})).tags

    assert "<script" not in tags
    site = json.loads(unescape(re.findall(r'name="site" content="([^"]*)"', tags)[0]))
    assert (site["name"], site["headline"], site["links"]) == (text, text, [[text, "/docs"]])


@given(st.tuples(*[st.integers(0, 255)] * 3))
def test_text_can_be_read_in_any_colour(color: colors.Color) -> None:
    variables = colors.accent_variables(color) | colors.side_variables("yes", color)

    for number, theme in enumerate((colors.LIGHT, colors.DARK)):
        accent, on_accent, side, tint = (
            colors.read_color(re.findall(r"#\w+", one)[number]) for one in variables.values()
        )
        pairs = [(accent, on_accent), (side, tint), (side, theme.page), (side, theme.raised)]
        assert min(colors.contrast(*pair) for pair in pairs) >= 4.5


def test_themes_are_those_of_the_style_sheet() -> None:
    sheet = (PAGES.parent / "src/frame/theme.css").read_text()
    for name in ("page", "raised"):
        light, dark = (colors.written(getattr(one, name)) for one in (colors.LIGHT, colors.DARK))
        assert f"--{name}: light-dark({light}, {dark});" in sheet


@pytest.mark.parametrize(
    ("fill", "background"), [("navy", colors.WHITE), ("#fff", colors.DARK.page)]
)
def test_wide_logo_gives_square_icons_on_which_it_can_be_seen(
    tmp_path: Path, fill: str, background: colors.Color
) -> None:
    site = Appearance(SiteSettings(logo=str(write(tmp_path, SVG.format(fill), "a.svg"))))

    assert picture_of(site, "logo.png").size == pytest.approx((288, 96), abs=2)
    assert (site.preview, picture_of(site, "preview.png").size) == ("/preview.png", (1200, 630))
    for listed in json.loads(site.files["manifest.json"])["icons"]:
        icon = picture_of(site, listed["src"][1:])
        assert f"{icon.width}x{icon.height}" == listed["sizes"]
        middle = icon.getpixel((icon.width // 2, icon.height // 2))
        assert icon.getpixel((0, 0)) == background != middle


def test_photograph_is_turned_upright_made_small_and_loses_its_metadata(tmp_path: Path) -> None:
    metadata = Image.Exif()
    metadata.update({0x0112: 6, 0x013B: "Private Person"})  # orientation and artist
    Image.new("CMYK", (1_000, 2_000)).save(tmp_path / "a.jpg", exif=metadata)

    site = Appearance(SiteSettings(preview=str(tmp_path / "a.jpg")))

    assert picture_of(site, site.preview[1:]).size == (1_200, 600)
    assert b"Private" not in site.files["preview.jpg"]


def test_own_name_without_pictures_gets_a_preview_without_the_default_name() -> None:
    assert Appearance(SiteSettings()).preview == "/preview.png"
    assert Appearance(SiteSettings("Acme")).preview == "/icon-512.png"


def test_kept_copy_outlives_the_founders_files_and_is_new_only_after_a_change(
    tmp_path: Path,
) -> None:
    deployment = create_deployment(tmp_path / "data", Plan(3, 7_400, "dev"))
    logo = write(tmp_path, SVG.format("red"), "a")
    file = write(tmp_path, 'name = "Ä \\"1\\""\nlogo = "a"\n[links]\n"A. b" = "/docs"')

    def keep() -> bool:
        site, files = read_site(file)
        save(deployment.root, exchange := ExchangeFile(kind="trial", site=site))
        return keep_named_files(deployment.root, exchange, files)

    assert [keep(), keep()] == [True, False]
    logo.write_text(SVG.format("blue"))
    assert keep()
    logo.unlink()
    kept = load_settings(prepare_web(deployment).folder / "web.toml").site
    assert (kept.name, kept.links) == ('Ä "1"', load_site(file).links)
    assert "logo.png" in Appearance(kept).files


def test_login_names_the_site_and_refuses_the_text_of_another(tmp_path: Path) -> None:
    key, wallet = read_server_key(tmp_path / "server.key"), Wallet(b"1" * 32)
    address = bytes.fromhex(wallet.address[2:])
    parts = key, address, "https://acme.example", 1, "0" * 16, int(time.time())

    def signer(text: str) -> bytes:
        return asyncio.run(check_answer(key, text, wallet.sign(text), 1, None, site="Acme")).address

    own, unnamed = make_challenge(*parts, site="Acme").message, make_challenge(*parts).message
    assert "\nLog in to Acme. " in own
    assert "\nLog in to Quorumbook. " in unnamed
    assert signer(own) == address
    with pytest.raises(Problem, match="or it is changed"):
        signer(unnamed)
    with pytest.raises(Problem):
        signer(make_challenge(*parts, site="Other").message)
    for name in ("Börse", "A\nURI: x"):
        assert "\nLog in to acme.example. " in make_challenge(*parts, site=name).message


def test_founders_language_is_served_without_its_empty_texts(tmp_path: Path) -> None:
    write(tmp_path, '\ufeff{"fr": {"Buy {0}": "Acheter {0}", "Sell": ""}}', "fr.json")
    file = write(tmp_path, 'translations = "fr.json"')
    site = Appearance(load_site(file))
    (path,) = (one for one in site.files if one.startswith("assets/fr-"))
    assert json.loads(site.files[path]) == {"Buy {0}": "Acheter {0}"}
    assert path in site.tags
    assert "site.translations" in read_site(file)[1]


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ('{"Buy": "Acheter"}', "write it as"),
        ('{"French": {}}', "not the tag of another language"),
        ('{"fr": {"Buy {0} for {1}": "Acheter {0}"}}', "must have {0}, {1}"),
    ],
)
def test_mistake_in_a_language_file_is_named(tmp_path: Path, text: str, reason: str) -> None:
    with pytest.raises(ConfigError, match=re.escape(reason)):
        Appearance(SiteSettings(translations=str(write(tmp_path, text, "fr.json"))))
