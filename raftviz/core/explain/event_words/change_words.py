"""The wordings of each kind of change, for captions, *History*, moves and stories.

One thing has one verb. A server *appends* entries to its log, and *saves* them on its disk. It *refuses* a vote,
and *rejects* a leader's request. In a story, a leader *copies* entries, like the move of the whiteboard.
``EventClause`` and ``ChangeText.worded`` explain the fields of the templates.
The row of a reason in ``raftviz.core.reason_words`` can replace the words for the change that it explains.
"""

import attrs

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions


@attrs.frozen
class Wording:
    """A short clause in the past tense, and for stories in the present tense. Either can be empty."""

    past: str
    present: str = ""
    gives_reason: bool = False
    """Whether a caption adds why the change happened, from the ``cause`` or the sentence of the recorded reason."""
    detail: str = ""
    """What a caption adds to ``past``."""
    section: str = ""


_IN_TERM = "[ in <term> {term}]"

WORDINGS = {
    Kind.CRASH: Wording("{me} crashed", "{me} {crashes|crash}"),
    Kind.SHUTDOWN: Wording("{me} was shut down"),
    Kind.RESTART: Wording("{me} restarted", "{me} {restarts|restart}"),
    Kind.PAUSE: Wording("{me} was paused"),
    Kind.RESUME: Wording("{me} resumed"),
    Kind.UNKNOWN_STATUS: Wording("{me}'s state is unknown from here on"),
    Kind.LOST_TERM: Wording(
        "{me} went back to <term> {term}", "{me} {forgets|forget} {its} <term>"
    ),
    Kind.LOST_VOTE: Wording(
        "{me} forgot {its} <vote>{s} for {candidate}",
        "{me} {forgets|forget} {its} <vote> for {candidate}",
    ),
    Kind.LOST_ENTRIES: Wording("{me} lost {entries}", "{me} {loses|lose} {entries}"),
    # Elections
    Kind.PRE_ELECTION: Wording("{me} asked for pre-<votes>", gives_reason=True),
    Kind.PRE_VOTE: Wording("{me} said {it} would <vote> for {other}"),
    Kind.PRE_REFUSAL: Wording("{me} said {it} wouldn't <vote> for {other}", gives_reason=True),
    Kind.STOP_ASKING: Wording("{me} stopped asking for pre-<votes>", gives_reason=True),
    Kind.ELECTION: Wording(
        "{me} started an <election>",
        "{me} {starts an|start|start an} <election>{s}",
        gives_reason=True,
        detail="[ for <term> {term}]",
    ),
    Kind.TERM: Wording("{me} moved to <term> {term}"),
    Kind.OWN_VOTE: Wording("{me} <voted> for itself"),
    Kind.VOTE: Wording(
        "{me} <voted> for {candidate}", "{me} {votes|vote} for {other}", detail=_IN_TERM
    ),
    Kind.REPEATED_VOTE: Wording("{me} <voted> for {other} again"),
    Kind.KEPT_VOTE: Wording("{me} kept {its} old <vote>{s} for {candidate}", detail=_IN_TERM),
    Kind.REFUSAL: Wording(
        "{me} refused to <vote> for {other}", "{me} {refuses|refuse}", gives_reason=True
    ),
    Kind.GIVE_UP: Wording("{me} stopped being {a ||a }<candidate>{s}", gives_reason=True),
    Kind.WIN: Wording(
        "{me} won[ <term> {term}] with {votes}",
        "{me} {wins|win} <term> {term} {company}",
        section="§5.2",
    ),
    Kind.STEP_DOWN: Wording(
        "{me} stepped down as <leader>",
        "{me} {steps|step} down",
        gives_reason=True,
        section="§5.1",
    ),
    # Logs
    Kind.REDIRECT: Wording("{me} wasn't the <leader>, so it rejected {command}"),
    Kind.APPEND: Wording("{me} appended {entries} to its log", section="§5.3"),
    Kind.COPY: Wording(
        "{me} appended {entries}", "{me} {copies|copy} {entries} to {followers}", section="§5.3"
    ),
    Kind.REJECTION: Wording(
        "{me} rejected {other}'s request",
        "{me} {rejects|reject} the request",
        gives_reason=True,
    ),
    Kind.DELETION: Wording(
        "{me} deleted {entries}",
        "{me} {deletes|delete} {entries}",
        gives_reason=True,
        section="§5.3",
    ),
    Kind.COMMIT: Wording(
        "{me} <committed> {entries}", "{me} {commits|commit} {entries}", section="§5.3"
    ),
    Kind.KNOWN_COMMIT: Wording(
        "{me} learned <that> {entries} had been <committed>",
        "{me} {learns|learn} <that> {entries} {are} <committed>",
        section="§5.3",
    ),
    Kind.COMMIT_INDEX: Wording("{me} set {its} <commit> index to {index}"),
    Kind.SNAPSHOT: Wording(
        "{me} took a snapshot up to {index:entry}", "{me} {takes|take} a snapshot"
    ),
    Kind.INSTALL: Wording(
        "{me} installed {other}'s snapshot, which covers the <committed> log up to {index:entry}",
        "{me} {installs|install} a snapshot",
    ),
    # Disks
    Kind.SAVED_ENTRIES: Wording("{me} saved {entries}"),
    Kind.SAVED_SNAPSHOT: Wording("{me} saved the snapshot"),
    Kind.SAVED_VOTE: Wording("{me} saved {its} <vote>{s}"),
    Kind.SAVED_TERM: Wording("{me} saved the new <term>"),
    Kind.FINISHED_WRITE: Wording("{me} finished writing to disk"),
    # Responses: {me} has sent them to {other}, so that their senders can share a clause.
    Kind.CONFIRMATION: Wording(
        "{other} counted {an acknowledgment|acknowledgments|an acknowledgment} of {entries} from {me}"
    ),
    Kind.BACK_OFF: Wording("{other} retried from {index:entry} after {me} rejected the request{s}"),
}

_IGNORED = "{other} ignored {a late response|late responses} from {me} <because> "

IDLE_RESPONSES = {
    why.NOTE_REFUSAL: "{other} noted <that> {me} had <voted> no",
    why.IGNORE_LATE_VOTE: _IGNORED + "it was no longer a <candidate>",
    why.IGNORE_LATE_ANSWER: _IGNORED + "it was no longer the <leader>",
    extensions.NOTE_PRE_REFUSAL: "{other} noted <that> {me} wouldn't <vote> for it",
    extensions.IGNORE_LATE_PRE_VOTE: _IGNORED + "that pre-<vote> was already over",
}
"""The words in a wave for responses from {me} to {other} that have no effect."""

LABELS = {
    Kind.CRASH: "crashes",
    Kind.SHUTDOWN: "shuts down",
    Kind.RESTART: "restarts",
    Kind.PAUSE: "pauses",
    Kind.RESUME: "resumes",
    Kind.UNKNOWN_STATUS: "state unknown",
    Kind.DISK_REPLACED: "loses its disk",
    Kind.LOST_VOTE: "forgets its vote",
    Kind.LOST_ENTRIES: "loses entries",
    Kind.PRE_ELECTION: "times out",
    Kind.ELECTION: "starts <term> {term}",
    Kind.TERM: "moves to <term> {term}",
    Kind.VOTE: "votes for {other}",
    Kind.REPEATED_VOTE: "votes again",
    Kind.KEPT_VOTE: "keeps its old vote",
    Kind.REFUSAL: "refuses",
    Kind.PRE_REFUSAL: "refuses",
    Kind.GIVE_UP: "gives up",
    Kind.WIN: "wins[ <term> {term}]",
    Kind.STEP_DOWN: "steps down",
    Kind.COPY: "appends",
    Kind.REJECTION: "rejects",
    Kind.REDIRECT: "not the leader",
    Kind.DELETION: "deletes",
    Kind.COMMIT: "commits #{index}",
    Kind.KNOWN_COMMIT: "marks {entry} committed",
    Kind.SNAPSHOT: "snapshot",
    Kind.INSTALL: "installs",
    Kind.FINISHED_WRITE: "writes",
    **dict.fromkeys(
        (Kind.SAVED_ENTRIES, Kind.SAVED_SNAPSHOT, Kind.SAVED_VOTE, Kind.SAVED_TERM), "saved"
    ),
}
"""The words beside the mark of a change in a diagram."""

IGNORED_LABELS = "ignored: older than the read", "older than read"
INTERRUPTED_LABEL = "crashes mid-write"

LABELS_WITH_TERMS = {
    **dict.fromkeys((Kind.APPEND, Kind.COPY), "stores[ in <term> {term}]"),
    Kind.VOTE: "votes[ in <term> {term}]",
    Kind.ELECTION: "own vote",
}
"""What signs mean for a followed entry. Its fate depends on the terms of copies and votes."""

LABELS_WITHOUT_ARROW = {
    **dict.fromkeys((Kind.COPY, Kind.INSTALL), "from {other}"),
    **dict.fromkeys((Kind.VOTE, Kind.REPEATED_VOTE, Kind.PRE_VOTE), "to {other}"),
    **dict.fromkeys((Kind.REFUSAL, Kind.PRE_REFUSAL, Kind.REJECTION), "to {other}"),
}
"""The words beside a tile, a “yes” or a “no” if the sender of the request has no lane."""

MISSING_LABELS = {
    Kind.WIN: "doesn't win",
    Kind.STEP_DOWN: "stays leader",
    Kind.DELETION: "deletes nothing",
    Kind.COMMIT: "doesn't commit",
    Kind.ELECTION: "no election",
    Kind.VOTE: "no vote",
    Kind.APPEND: "appends nothing",
    Kind.COPY: "appends nothing",
    Kind.KNOWN_COMMIT: "doesn't commit",
    Kind.LOST_VOTE: "keeps its vote",
    Kind.TERM: "keeps its term",
}
"""The words for a change that happens only in the other one of two diagrams."""

UNSAVED_LABEL = "not saved"

# These wordings replace the usual one in some events.
UNCOUNTED_WIN = Wording("{me} became the <leader>[ of <term> {term}]")
LATE_VOTE = Wording("", "{me} also {votes|vote} for {other}")
RETRIED_APPEND = Wording("{me} received a retry and appended {entries} again")
DUPLICATED_APPEND = Wording("the network duplicated a request, so {me} appended {entries} again")
REPEATED_APPEND = Wording("{me} appended {entries} again")
NEW_MEMBERS = Wording(
    "{me} appended {index:entry}, which {members}",
    "{me} {changes|change} the membership to {members}",
)
CATCH_UP = Wording("{me} appended entries {it} had missed")
MAJORITY = Wording("{me} appended {entries}[, so a <majority> now has {them}]")
KNOWN_ENTRIES = Wording("{me} already had {entries}, so {its} log{s} stayed the same")
UNCOUNTED_COPY = Wording(
    "{other} got {an acknowledgment|acknowledgments|an acknowledgment} of {entries} from {me}, but {me} "
    "{isn't a voter|aren't voters}"
)
COMMITTED_COPY = Wording("", "{me} {commits|commit}")
SKIPPED_REPEATS = Wording("{me} <committed> {entries} but detected {repeats} and skipped {them}")
DOUBTFUL_COMMIT = Wording(
    "{me} marked {entries} as <committed>", "{me} {marks|mark} {entries} as <committed>"
)
LOST_REQUEST = Wording("the request{s} to {me} {was|were} lost")
LOST_RESPONSE = Wording("the response{s} from {me} {was|were} lost")
UNSAVED_VOTE, UNSAVED_ENTRIES = (
    "{me} didn't save {its} <vote>{s} to disk",
    "{me} didn't save {entries} to disk",
)
SAVED, SAVING, UNSAVED = "saved", "saving", "unsaved"
