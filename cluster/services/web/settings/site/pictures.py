"""Makes the header's logo, the icons and the preview picture from a founder's files.

Everything is drawn anew, so a large photograph costs visitors nothing, its metadata is not
published, and no script in an SVG file is served.
"""

import warnings
from io import BytesIO
from pathlib import Path
from typing import Final

from PIL import Image, ImageOps, ImageStat
from resvg_py import svg_to_bytes

from quorumbook.cluster.services.web.settings.site.colors import DARK, WHITE, Color
from quorumbook.cluster.services.web.settings.site.settings import SiteSettings
from quorumbook.config import ConfigError

ICONS: Final = {"icon-192.png": 192, "icon-512.png": 512, "apple-touch-icon.png": 180}
_FORMATS: Final = ("PNG", "JPEG", "WEBP", "GIF")
_HEADER: Final = (480, 96)
"""Three times the room in the header, for the screens of phones."""
_TAB: Final = (64, 64)
_PREVIEW: Final = (1200, 630)
_OF_EVENT: Final = (400, 400)
_UPLOAD_PIXELS: Final = 16_000_000
_LARGEST: Final = 1200
_SAFE_DIAMETER: Final = 0.8
"""Phones may cut off what is outside a circle of this part of an icon."""
_NEARLY_WHITE: Final = 215


def site_pictures(site: SiteSettings) -> dict[str, bytes]:
    """Return the files to serve, by name. Raises ConfigError for a file that is no picture."""
    files = {}
    if site.logo:
        logo = _trimmed(_read(site.logo, "logo"))
        files = {name: _encoded(icon_of(logo, size)) for name, size in ICONS.items()}
        files["logo.png"] = _encoded(_fitted(logo, _HEADER))
        files["favicon.png"] = _encoded(_centred(logo, _TAB, _TAB, None))
        files["preview.png"] = _encoded(_centred(logo, _PREVIEW, (800, 400), _background(logo)))
    if site.dark_logo:
        logo = _trimmed(_read(site.dark_logo, "dark_logo"))
        files["dark-logo.png"] = _encoded(_fitted(logo, _HEADER))
    if site.preview:  # As JPEG, because some chats leave out pictures of more than 600 kB.
        preview = _read(site.preview, "preview")
        whole = _centred(preview, preview.size, preview.size, _background(preview))
        files["preview.jpg"] = _encoded(whole, "JPEG")
    return files


def icon_of(logo: Image.Image, size: int) -> Image.Image:
    """Return a square icon without transparency, which a phone may cut to any shape."""
    if logo.width == logo.height and _is_opaque(logo):  # It has been drawn as an icon.
        return logo.convert("RGB").resize((size, size), Image.Resampling.LANCZOS)
    scale = _SAFE_DIAMETER * size / (logo.width**2 + logo.height**2) ** 0.5
    room = round(logo.width * scale), round(logo.height * scale)
    return _centred(logo, (size, size), room, _background(logo))


def small_picture(content: bytes) -> bytes:
    """Return an uploaded picture in the size in which events show it. Raises ValueError."""
    try:
        with Image.open(BytesIO(content), formats=_FORMATS) as opened:  # No SVG: it can name files.
            if opened.width * opened.height > _UPLOAD_PIXELS:
                raise Image.DecompressionBombError  # noqa: TRY301 - as Pillow does for larger ones
            picture = ImageOps.exif_transpose(opened).convert("RGBA")
    except (Image.DecompressionBombError, Image.DecompressionBombWarning) as error:
        raise ValueError("the picture has too many pixels: choose a smaller one") from error
    except (OSError, ValueError, SyntaxError) as error:
        raise ValueError("this is not a PNG, JPEG, GIF or WebP picture") from error
    picture.thumbnail(_OF_EVENT)
    picture.info.clear()
    # Some chats leave WebP out of the preview of a link.
    return _encoded(picture.convert("RGB"), "JPEG") if _is_opaque(picture) else _encoded(picture)


def _read(path: str, setting: str) -> Image.Image:
    source = f"site: `{setting}`"
    try:
        content = Path(path).read_bytes()
    except OSError as error:
        raise ConfigError(source, f"{path} cannot be read: {error.strerror}") from error
    try:
        picture = _decoded(content)
    except (Image.DecompressionBombError, Image.DecompressionBombWarning) as error:
        raise ConfigError(source, f"{path} has too many pixels: save a smaller copy") from error
    except (OSError, ValueError, SyntaxError) as error:
        reason = f"{path} is damaged, or is not a PNG, JPEG, WebP, GIF or SVG picture"
        raise ConfigError(source, reason) from error
    if picture.getbbox() is None:
        raise ConfigError(source, f"{path} shows nothing: save it as a PNG picture")
    return picture


def _decoded(content: bytes) -> Image.Image:
    text = content.decode("utf-8-sig", "replace").lstrip() if b"<svg" in content else ""
    if text.startswith("<"):
        content = bytes(svg_to_bytes(text, width=_LARGEST, height=_LARGEST, dpi=96))
    with warnings.catch_warnings():
        warnings.simplefilter("error", Image.DecompressionBombWarning)
        with Image.open(BytesIO(content), formats=_FORMATS) as opened:
            picture = ImageOps.exif_transpose(opened).convert("RGBA")
    picture.thumbnail((_LARGEST, _LARGEST))
    picture.info.clear()
    return picture


def _trimmed(logo: Image.Image) -> Image.Image:
    """Return a logo without its transparent margin."""
    return logo.crop(logo.getbbox())


def _is_opaque(picture: Image.Image) -> bool:
    return picture.getchannel("A").getextrema() == (255, 255)


def _background(picture: Image.Image) -> Color:
    """Return the picture's own background, or else one on which it can be seen."""
    if _is_opaque(picture):
        red, green, blue = picture.crop((0, 0, 1, 1)).convert("RGB").tobytes()
        return red, green, blue
    brightness = ImageStat.Stat(picture.convert("L"), picture.getchannel("A")).mean[0]
    return DARK.page if brightness > _NEARLY_WHITE else WHITE


def _fitted(picture: Image.Image, room: tuple[int, int]) -> Image.Image:
    scale = min(room[0] / picture.width, room[1] / picture.height)
    size = max(1, round(picture.width * scale)), max(1, round(picture.height * scale))
    return picture.resize(size, Image.Resampling.LANCZOS)


def _centred(
    picture: Image.Image, size: tuple[int, int], room: tuple[int, int], background: Color | None
) -> Image.Image:
    """Return a picture of `size`, in whose middle `picture` takes up to `room`."""
    inner = _fitted(picture, room)
    whole = Image.new("RGBA", size, (*background, 255) if background else (0, 0, 0, 0))
    whole.alpha_composite(inner, ((size[0] - inner.width) // 2, (size[1] - inner.height) // 2))
    return whole.convert("RGB") if background else whole


def _encoded(picture: Image.Image, kind: str = "PNG") -> bytes:
    file = BytesIO()
    picture.save(file, kind, quality=88)
    return file.getvalue()
