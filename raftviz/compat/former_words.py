"""The labels and buttons of earlier releases, which users' lessons and plans still quote."""

import re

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
    (", needs", " · needs"),
    ("a read waits: leadership", "leadership"),
    ("read confirmed", "leadership confirmed"),
    ("read not confirmed", "leadership not confirmed"),
    ("checks that it leads", "{client}'s read"),
    ("a read needs {count} more {confirmations}", "{client}'s read"),
    ("the leader check needs {count} more {confirmations}", "{client}'s read"),
    ("a read waits until #{index} is applied", "the read index {index}"),
    ("waits to apply #{index}", "the read index {index}"),
    ("has a read with read index {index}", "the read index {index}"),
    ("Keep story as slide or lesson…", "Save as slide or lesson…"),
    ("Set homework…", "Assign homework…"),
    ("What is safe?", "What's safe?"),
    ("Keep as slide", "Save as slide"),
    ("Watch what this causes", "Watch what happens"),
    ("Show the same bad luck with Raft's answer", "Try Raft's answer with the same bad luck"),
    ("What if I had not?", "What if I hadn't?"),
    ("leads without", "is leading without"),
    ("leader of term {term}", "leader in term {term}"),
    ("follows another #{index}", "follows a different #{index}"),
    ("deleted {entry} as the leader", "deleted {entry} while leading"),
    ("a leader lacked {entry}", "a leader was missing {entry}"),
    ("stored a wrong snapshot", "stored a bad snapshot"),
    ("took back a commit", "undid a commit"),
    ("did not keep its vote", "didn't keep its vote"),
    ("stopped on an error", "stopped with an error"),
    ("changed members too early", "changed membership too early"),
    ("makes no progress", "isn't making progress"),
    ("confirmed #{index}, but has not saved it", "acked #{index} but hasn't saved it"),
    ("confirmed #{index}, but its snapshot differs", "acked #{index}, but its snapshot differs"),
    ("confirmed #{index} before saving it", "acked #{index} before saving it"),
    ("must refuse", "must vote no"),
    ("Next change of role", "Next role change"),
    ("Previous change of role", "Previous role change"),
    ("Next event of the selected object", "Next event for the selected item"),
    ("Previous event of the selected object", "Previous event for the selected item"),
)
"""Rows of (old, new), oldest first. Add yours at the end, and never change a row.

A placeholder stands for one name, number or range. If you remove a text, its new wording is "".
"""

LOST_WORDS = (
    # What a server waits for
    "vote votes pre from has its own needs more confirmed by not yet copy copies count read waits for",
    "leadership leads check checks entry newer unknown number enough catch up confirm",
    # The sides of a partition
    "of server servers running can cannot may still no commit commits elect",
    # The lines above the columns
    "committed to this is was with as at client clients got told",
    # Harm
    "led without lost executed again stored same different became log says sent missed first second",
    "empty config ✗ booked too early miscounted",
    # Members, votes and state machines
    "voter voters old new names voted refuses refused ignores ignored applied skipped request +",
    "free none members",
    # The marks of a diagram
    "stores timeouts tickets results",
)
"""Words from removed texts that have no row."""

LOST_BUTTONS = re.compile(
    r"ask (all )?to vote|copy here|send the snapshot|heartbeat|(cut|restore) this link"
    r"|(add to|remove from) the cluster|(lose|hold) the .+"
    r"|restart step|try again|try the next term|finish|back"
)
"""Removed buttons that have no row, without the names of servers."""
