"""Spellings of one team or place that no rule can connect. They are as `plain_name` gives them.

A language model compiled this list. It is used only for odds, where the opponent and the start must
fit as well.
"""

import re
from typing import Final

_SAME: Final = (
    # Parts of names.
    "st, saint, sint, state",
    "u, under, sub",
    "manchester, man",
    "new york, ny",
    "monchengladbach, m gladbach, mgladbach, gladbach",
    "braunschweig, brunswick",
    "karlsruhe, karlsruher",
    "antwerp, antwerpen",
    "brugge, bruges",
    "gent, ghent",
    "goteborg, gothenburg",
    "thessaloniki, salonika",
    "belgrade, beograd",
    "bucharest, bucuresti",
    "moscow, moskva",
    "united, utd",
    "munich, munchen",
    "cologne, koln",
    "nuremberg, nurnberg",
    "hamburg, hamburger",
    "vienna, wien",
    "prague, praha",
    "warsaw, warszawa",
    "copenhagen, kobenhavn",
    "kyiv, kiev",
    # Football.
    "internazionale, inter milan",
    "athletic bilbao, athletic club",
    "rennes, stade rennais",
    "lyon, olympique lyonnais",
    "brest, stade brestois",
    "hertha berlin, hertha bsc",
    "sporting lisbon, sporting cp, sporting clube de portugal",
    "paris st germain, psg, paris sg",
    "lens, racing club de lens",
    "queens park rangers, qpr",
    "west bromwich, west brom",
    "twente, twente 65",
    "truiden, truidense",
    "union st gilloise, union sg",
    "oh leuven, oud heverlee leuven",
    "gaziantep, gazisehir gaziantep",
    "odense, ob odense",
    "aalborg, aab",
    "hamkam, hamarkameratene",
    "olympiakos, olympiacos, pae olympiakos sfp, olympiakos piraeus, olympiacos piraeus",
    "kairat, kairat almaty",
    "pafos, paphos",
    "ferencvaros, ferencvarosi",
    "red star belgrade, crvena zvezda",
    "rb, red bull, red bulls",
    "hearts, heart of midlothian",
    "wolverhampton, wolves",
    "atletico mineiro, atletico mg, ca mineiro",
    "athletico paranaense, athletico pr, atletico paranaense, ca paranaense",
    "bragantino, bragantino sp",
    "america mineiro, america mg",
    "atletico goianiense, atletico go",
    "la galaxy, los angeles galaxy",
    "usa, united states",
    "south korea, korea republic",
    "czechia, czech republic",
    "turkey, turkiye",
    "ivory coast, cote d ivoire",
    "cape verde, cabo verde",
    # Basketball.
    "la clippers, los angeles clippers",
    "warriors, golden state warriors",
    # League of Legends.
    "natus vincere, navi",
    "ns challengers, nongshim esports academy, nongshim red force challengers",
    "drx, krx",
    "jdg, jd gaming",
    "red canids, red kalunga",
    "dk challengers, dplus kia challengers",
    "dns challengers, dn soopers challengers",
    "hle challengers, hanwha life esports challengers",
    "bro challengers, hanjin brion challengers",
)
_USUAL: Final = {other: one.split(", ")[0] for one in _SAME for other in one.split(", ")[1:]}
_OTHER: Final = re.compile(rf"\b(?:{'|'.join(sorted(_USUAL, key=len, reverse=True))})\b")
_WHOLE: Final = {"los angeles": "lafc"}
"""Without its "FC", this name is also a part of other teams' names."""


def usual_spelling(name: str) -> str:
    """Return a plain name with the first spelling of each part that has several."""
    return _WHOLE.get(name) or _OTHER.sub(lambda found: _USUAL[found[0]], name)
