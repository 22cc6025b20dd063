"""The words that earlier releases drew on the stage. Links in users' lessons still quote them."""

from raftviz.core.sim.needs import former_wordings

REWORDED = (
    ("committed to #{index}", "committed"),
    ("committed this", "committed"),
    ("vote?", "vote {server}?"),
    ("stored", "still saving"),
    ("{count} confirmed", "{count} copy counted"),
    ("{count} confirmed", "{count} copies counted"),
    ("but has not saved it", "but its snapshot differs"),
    ("by the changed rule", "in term {term}"),
    ("voted for {server}", "voted {server}"),
    ("voted for {server}", "voted for itself"),
    ("voted {server}", "voted for itself"),
    ("{server} was behind", "my log was newer"),
    ("has no entry {index}", "lacks entry {index}"),
    ("has no #{index}", "lacks #{index}"),
    ("because I lead", "stayed leader"),
    ("because I led", "stayed leader"),
    ("a leader may exist", "just restarted"),
    ("we have a leader", "just restarted"),
    ("ignored: has a leader", "ignored: just restarted"),
    ("refuses the change", "rejects the change"),
    ("steps down: no member", "steps down: not a voter"),
    ("t{term}", "term {term}"),
    ("(in t{term})", "(term {term})"),
    ("heals", "restored"),
    ("down", "crashed"),
    ("{server}–{other}", "{server} ↔ {other}"),
    ("{count} votes", "S{server}, S{other}"),
    ("{count} copies", "S{server}, S{other}"),
    ("{count} pre-votes", "pre-votes"),
    ("{count} confirmations", "confirmations"),
    ("commits: {count} copies", "commits {entry}"),
    ("commits {entry}: {count} copies", "commits {entry}"),
    ("{things}: hidden", "{things} are hidden"),
    ("counter: hidden", "values are hidden"),
    ("lock: hidden", "values are hidden"),
    ("vote hidden", "votes are hidden"),
    ("commits are hidden for now", "known commits are hidden"),
    ("known commits hidden", "known commits are hidden"),
    ("hidden: who knows of a commit", "known commits are hidden"),
    ("known commits are hidden", "commits are hidden"),
    ("committed: hidden", "commits are hidden"),
    ("not shown", "commits are {state}"),
    ("Ask for {server}", "Vote {server}?"),
    ("marks #{index} committed", "marks {entry}"),
    ("lost in a crash", "not on disk yet"),
    ("yes {server}", "yes to {server}"),
    ("not known", "not yet known"),
    ("marked as committed", "marked committed"),
    ("times out", "forced timeout"),
    ("marks no-op committed", "marks no-op (#{index}) committed"),
)
"""Former words and their successors, oldest first. A placeholder stands for one name, number or range."""


def lines_of_read(index: int | None, leadership: str) -> tuple[str, ...]:
    """Return the lines that the flag of a read has replaced. ``leadership`` is its first condition."""
    need = leadership.rpartition(" · ")[2]
    counts = (
        f"{subject} {need} {noun}"
        for subject in ("a read", "the leader check")
        for noun in ("confirmation", "confirmations")
    )
    lines = (
        f"a read waits: {leadership}",
        leadership.replace(" · ", ", "),
        "checks that it leads",
        *counts,
    )
    if index is None:
        return lines
    waits = f"a read waits until #{index} is applied", f"waits to apply #{index}"
    return (
        *lines,
        *waits,
        f"has a read with read index {index}",
        leadership.replace("leadership", "read"),
    )


def wordings_of(text: str, quote: str) -> list[str]:
    """Return a drawn text and the wordings that it had in earlier releases."""
    return former_wordings(text, quote, REWORDED)
