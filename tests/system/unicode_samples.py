"""Names in several writing systems, some with invisible characters."""

PERSIAN = "علی\u200cرضا"  # with a zero-width non-joiner
SINHALA = "ශ්\u200dරී"  # with a zero-width joiner
EMOJI = "\N{WOMAN}\N{ZERO WIDTH JOINER}\N{ARTIST PALETTE}"
NAMES = (
    "S1",
    PERSIAN,
    SINHALA,
    EMOJI,
    "हिन्दी",
    "שָׁלוֹם \u200f!",
    "節点\u3000三",
    "Élection\N{NO-BREAK SPACE}: 2",
    "\U0001faea",  # an emoji that older versions of Unicode do not contain
)
