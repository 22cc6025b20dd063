"""Two students who share a computer, and the orders in which they can take turns."""

from itertools import permutations

import attrs

QUESTIONS = "".join(
    f"""- 1 point: **{title}**

  ```{{predict}} {title}?
  - [x] Yes
  - [ ] No
  ```
"""
    for title in ("First", "Second", "Third")
)


@attrs.frozen
class Student:
    """``answers`` has the chosen text for the index of each answered question."""

    name: str
    id: str
    answers: dict[int, str]

    @property
    def points(self) -> list[int]:
        return [int(self.answers.get(number) == "Yes") for number in range(3)]

    @property
    def file(self) -> tuple[str, str, list[int], int]:
        """The name, the id, the points and the number of answers that the teacher should get."""
        return self.name, self.id, self.points, len(self.answers)


# They disagree about two questions, so any mix-up changes someone's points.
ANN = Student("Ann", "1", {0: "Yes", 1: "No", 2: "Yes"})
BOB = Student("Bob", "2", {0: "No", 1: "Yes"})

TURN_ORDERS = [
    ("Ann answers", *rest)
    for rest in permutations(("Ann hands in", "Bob answers", "Bob hands in"))
    if rest.index("Bob answers") < rest.index("Bob hands in")
]
"""All orders in which Ann goes first."""
