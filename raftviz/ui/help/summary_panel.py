"""The page *Raft in ten pictures*, which takes the whole width of the window."""

import re
from collections.abc import Callable

from raftviz.core.reference.questions import SUMMARY_GUIDE
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.help.guide_page import GuidePage
from raftviz.ui.help.guide_reader import GuideReader

_RULE = re.compile(r"(?m)^(### .+\n\n(?:.+\n)+\n)(!\[.+)\n\n(.+)")
"""Finds a rule with its heading, its picture, and the paragraph about the picture."""

_TEXT_PERCENT, _GAP_PX = 27, 18

_TEXT_SCALE = 1.25
"""A rule is about as large as the words in its picture."""


class _SummaryPage(GuidePage):
    """Shows the texts of each rule beside its picture."""

    def _html(self, text: str, render: Callable[[str], str]) -> str:
        parts: list[str] = []
        end = 0
        for found in _RULE.finditer(text):
            rule, picture, caption = found.groups()
            parts += (
                render(text[end : found.start()]),
                f'<table width="100%" cellspacing="0" style="margin: {_GAP_PX // 2}px 0"><tr>',
                f'<td width="{_TEXT_PERCENT}%" style="padding-right: {_GAP_PX}px">',
                f"{render(rule + caption)}</td>",
                f'<td width="{100 - _TEXT_PERCENT}%">{render(picture)}</td></tr></table>',
            )
            end = found.end()
        return "".join(parts) + render(text[end:])

    def _picture_room(self) -> int:
        return super()._picture_room() * (100 - _TEXT_PERCENT) // 100


class SummaryView(GuideReader):
    """Shows only the summary, without the list of guides."""

    guide = SUMMARY_GUIDE

    def __init__(self, is_question_open: Callable[[], bool]) -> None:
        super().__init__(_SummaryPage(), is_question_open)
        self.page.setFont(changed_font(self.font(), _TEXT_SCALE))
        row_layout(self, self.page, margins=(10, 0, 4, 6))
        self.setFocusProxy(self.page)
