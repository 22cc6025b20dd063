"""Offers the slides of a talk by their titles."""

from functools import partial

from raftviz.ui.teaching.slides.plans import ClassPlans
from raftviz.ui.teaching.slides.what_if.offer import WhatIfOffer


def slide_offers(plans: ClassPlans) -> list[WhatIfOffer]:
    """Return a choice for each slide, which opens it."""
    # “…” would mark a group.
    titles = (slide.shown_title.replace("…", "...") for slide in plans.reachable_slides)
    return [
        WhatIfOffer(f"Slide {number + 1}: {title}", partial(plans.open_slide, number))
        for number, title in enumerate(titles)
    ]
