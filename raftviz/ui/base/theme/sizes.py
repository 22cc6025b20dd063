"""The sizes that all parts of the window share, in pixels at the normal text size.

The window has few text sizes, so that readers can tell at a glance what matters most.
"""

HEADLINE_PX = 42
"""The headline of the home page."""

TITLE_PX = 27
"""The title of a lesson's step, or of a page."""

CAPTION_PX = 20
"""The sentence below the stage."""

ROLE_PX = 15
"""A server's role, and other short headings."""

DETAIL_PX = 12
"""The smallest text, which is also that of the usual font."""

FLOOR_CORNER_PX = 20
"""The radius of the corners of large tinted areas, such as the floor of the ring."""

CARD_CORNER_PX = 12
"""The radius of the corners of cards and large buttons."""
