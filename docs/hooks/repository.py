"""MkDocs hooks that build the site from pages written for a repository's file viewer."""

import logging
import os
import re
from pathlib import Path
from typing import Final

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

DOCS: Final = Path(__file__).resolve().parents[1]
ROOT: Final = DOCS.parent
OUTSIDE: Final = {
    ROOT / name: f"repository/{name}"
    for name in (
        "README.md",
        "CHANGELOG.md",
        "CONTRIBUTING.md",
        "SECURITY.md",
        "node/schema/README.md",
    )
}
"""Pages outside `docs/` that the site includes, and their paths in it."""

_LINK: Final = re.compile(r"\[([^\]]*)\]\(([^)#\s:]+)(#[^)\s]*)?\)")
_LIST_ITEM: Final = re.compile(r"(?:-|\d+\.) ")
_log: Final = logging.getLogger("mkdocs.hooks.repository")


def on_config(config: MkDocsConfig) -> None:
    """Make the menu from the index: a section for each heading, a page for each table row."""
    config.nav = [{"Index": "README.md"}]
    for section in (DOCS / "README.md").read_text(encoding="utf-8").split("\n## ")[1:]:
        rows = re.findall(r"^\| \[([^\]]+)\]\(([^)#]+)\)", section, re.MULTILINE)
        pages = [{title: OUTSIDE.get((DOCS / path).resolve(), path)} for title, path in rows]
        config.nav.append({section.partition("\n")[0]: pages})


def on_files(files: Files, config: MkDocsConfig) -> None:
    """Add the pages from outside `docs/`."""
    for source, path in OUTSIDE.items():
        files.append(File.generated(config, path, abs_src_path=str(source)))


def on_page_markdown(markdown: str, page: Page, **_: object) -> str:
    """Return the page with links and lists that work in the site."""
    folder = Path(page.file.abs_src_path or "").resolve().parent
    site_folder = Path(page.file.src_uri).parent

    def relink(link: re.Match[str]) -> str:
        text, path, anchor = link.groups("")
        target = (folder / path).resolve()
        if target.is_relative_to(DOCS):
            in_site = str(target.relative_to(DOCS))
        elif target in OUTSIDE:
            in_site = OUTSIDE[target]
        else:  # Source code is not part of the site.
            if not target.exists():
                _log.warning("%s links to %s, which does not exist", page.file.src_uri, path)
            return f"{text} (`{os.path.relpath(target, ROOT)}`)"
        return f"[{text}]({os.path.relpath(in_site, site_folder)}{anchor})"

    markdown = markdown.replace("\n- [ ] ", "\n- ☐ ")  # Python-Markdown has no task lists.
    return _adapt_lists(_LINK.sub(relink, markdown))


def _adapt_lists(markdown: str) -> str:
    """Python-Markdown needs an empty line before a list, and four spaces inside an item."""
    lines: list[str] = []
    indent = 0  # of the text of the current list item
    in_code = False
    for line in markdown.splitlines():
        item = None if in_code else _LIST_ITEM.match(line)
        if item:
            if not indent or lines[-1].startswith(" "):
                lines.append("")
            indent = item.end()
        elif line and not line.startswith(" " * indent):
            indent = 0
        is_inside = indent and line and not item
        lines.append("    " + line[indent:] if is_inside else line)
        in_code ^= line.lstrip().startswith("```")
    return "\n".join(lines)
