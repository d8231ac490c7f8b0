"""Codes of countries and regions."""

import re
from typing import Final

COUNTRIES: Final = frozenset(
    re.findall(
        r"\w+",
        """
        AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ BL BM BN BO BQ
        BR BS BT BV BW BY BZ CA CC CD CF CG CH CI CK CL CM CN CO CR CU CV CW CX CY CZ DE DJ DK DM
        DO DZ EC EE EG EH ER ES ET FI FJ FK FM FO FR GA GB GD GE GF GG GH GI GL GM GN GP GQ GR GS
        GT GU GW GY HK HM HN HR HT HU ID IE IL IM IN IO IQ IR IS IT JE JM JO JP KE KG KH KI KM KN
        KP KR KW KY KZ LA LB LC LI LK LR LS LT LU LV LY MA MC MD ME MF MG MH MK ML MM MN MO MP MQ
        MR MS MT MU MV MW MX MY MZ NA NC NE NF NG NI NL NO NP NR NU NZ OM PA PE PF PG PH PK PL PM
        PN PR PS PT PW PY QA RE RO RS RU RW SA SB SC SD SE SG SH SI SJ SK SL SM SN SO SR SS ST SV
        SX SY SZ TC TD TF TG TH TJ TK TL TM TN TO TR TT TV TW TZ UA UG UM US UY UZ VA VC VE VG VI
        VN VU WF WS XK YE YT ZA ZM ZW
        """,
    )
)
"""ISO 3166-1, and XK for Kosovo. Proxies send others, such as XX or T1, for an unknown place."""
_CODE: Final = re.compile(r"([A-Z]{2})(-[A-Z0-9]{1,3})?")


def read_place(text: str) -> str:
    """Return the code of a country or a region in capitals. Raises ValueError."""
    found = _CODE.fullmatch(text.strip().upper())
    if found is None or found[1] not in COUNTRIES:
        raise ValueError(
            f"{text!r} is no ISO 3166 code of a country or a region, such as US, GB or CA-ON"
        )
    return found[0]
