"""Makes the references from the code. Each follows the line `<!-- generated: NAME -->` of its page.

It reaches to the line `<!-- end -->`, or to the end of the page. As a program, this writes tables
into `docs/reference`, for readers of the repository. As a hook of MkDocs, it replaces some of them
with fuller references.
"""

import re
from collections.abc import Callable, Iterable, Mapping
from functools import partial
from pathlib import Path
from typing import Final

from generators import (
    command_line,
    markets_file,
    programs,
    public_file,
    rest_api,
    roles,
    rule_versions,
    sdk,
    settings,
)

_FOLDER: Final = Path(__file__).resolve().parents[1] / "reference"
_GENERATED: Final = re.compile(
    r"^(<!-- generated: (\S+) -->)$.*?(?=\n<!-- end -->$|\Z)", re.MULTILINE | re.DOTALL
)
_Generators = Mapping[str, Callable[[], Iterable[str]]]
_IN_THE_REPOSITORY: Final[_Generators] = {
    "command-line": tuple,  # It has `--help`.
    "database-rights": roles.database_rights,
    "markets-file": markets_file.tables,
    "markets-file-sources": markets_file.sources,
    "programs": programs.programs,
    "public-file": public_file.tables,
    "rest-api": rest_api.summaries,
    "rest-api-fields": rest_api.fields,
    "rest-api-operator": partial(rest_api.summaries, of_operator=True),
    "roles": roles.commands,
    "rule-versions": rule_versions.versions,
    "sdk-types": sdk.types,
    "settings": settings.settings,
    **{page: partial(sdk.methods, page) for page in sdk.PAGES},
}
_IN_THE_SITE: Final[_Generators] = {
    **_IN_THE_REPOSITORY,
    "command-line": command_line.commands,
    "rest-api": rest_api.in_full,
    "sdk-types": sdk.types_in_full,
    **{page: partial(sdk.methods_in_full, page) for page in sdk.PAGES},
}


def on_page_markdown(markdown: str, **_: object) -> str:
    """Return the page with its full reference."""
    return _filled(markdown, _IN_THE_SITE)


def pages() -> dict[Path, str]:
    """Return what each page in the repository should contain."""
    found = sorted(_FOLDER.glob("*.md"))
    return {page: _filled(page.read_text("utf-8"), _IN_THE_REPOSITORY) for page in found}


def _filled(markdown: str, generators: _Generators) -> str:
    return _GENERATED.sub(
        lambda marker: "\n\n".join([marker[1], *generators[marker[2]]()]) + "\n", markdown
    )


if __name__ == "__main__":
    for file, text in pages().items():
        file.write_text(text, "utf-8")
