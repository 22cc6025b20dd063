"""Opens a poll, enters the votes of a class, and shows their endings."""

from pathlib import Path

from PySide6.QtWidgets import QApplication

from raftviz.ui.teaching.lessons.polls.widgets import PollForm
from raftviz.ui.teaching.slides.slide_show import SlideShow
from tests.ui.teaching.slides.class_window import begin, press
from tests.ui.user import Person

VOTER = """---
title: A voter
servers: 3
cluster: no_op=off
start: |
  whiteboard on
  elect S1 with S2 S3
  request x=1 to S1
  copy S1 -> S2
  crash S1
---

# A shorter log

```{do}
timeout S3
reach S3 -> S2
```

```{decide}
message: RequestVote S3 -> S2
```
"""

DECISION = "[A voter](lesson:voter)"

ON_REQUEST = "\n\n  ```{stops} on-request\n  ```\n"

MOMENT = """**A moment**

  ```{moment}
  scenario: leader-crashes
  to: 1 ms
  ```

  ```{predict} Can a server win without a committed entry?
  - [x] No
  - [ ] Yes `believes: no_log_check`
  - [ ] Only on Mondays
  shuffle: no
  ```
"""


def ask(person: Person, folder: Path, slide: str, *, presents: bool = False) -> SlideShow:
    """Open a slide with its poll. The presenter mode takes long to start, so most tests omit it."""
    plan = f"---\ntitle: My class\n---\n\n- 5 min: {slide}\n- 1 min: The end\n"
    (folder / "class.plan.md").write_text(plan, encoding="utf-8")
    (folder / "voter.md").write_text(VOTER, encoding="utf-8")
    show = begin(person)
    if presents:
        press(person, "present")
    else:
        person.window.lessons.audience.set_polling(polling=True)
    QApplication.processEvents()
    return show


def vote(person: Person, *hands: int) -> PollForm:
    screen = person.window.presenter.console or person.window
    form = next(form for form in screen.findChildren(PollForm) if form.isVisible())
    for field, number in zip(form.hands, hands, strict=True):
        field.setValue(number)
    return form


def decide(person: Person, *, right: int, wrong: int) -> PollForm:
    decision = person.window.lessons.run.current.question.decision
    return vote(person, *(right if decision.is_right(at) else wrong for at in decision.answers))


def finish_search(show: SlideShow) -> None:
    while show.is_searching:
        QApplication.processEvents()


def skip_to_endings(person: Person, show: SlideShow) -> None:
    press(person, "present-next")
    finish_search(show)
    for _ in range(2 * show.wrong_answer.player.story.moves + 2):
        if show.wrong_answer.player.endings is None:
            person.window.command_actions["present-next"].trigger()
    assert show.wrong_answer.player.endings.isVisible()
