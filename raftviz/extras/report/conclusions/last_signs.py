"""Find the last sign that a leader worked. The upper limit of an outage begins there.

The rules, and why they hold:

- A leader works only while a majority accepts its term. It can write lines long after that, so no line counts
  after a rival has begun a later term. A late heartbeat shows only that the leader was stalled.
- A leader that has applied its own removal can give up its role without a line.
- A follower notices a closed connection late if it was paused itself. So two servers must notice it at once.
  This shows when a process ended, and only the log of the leader shows that it had its role until then.
- A follower times out soon after the last message of its leader. This needs only the clock of the follower,
  but a paused follower times out late.
- A server that votes and learns the winner at the same moment handles messages that have waited.
- A server that has started again can close a connection to a process that never was its leader.

If the clocks may differ, the upper limit begins at least two election timeouts before the winner
timed out.
"""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Mapping, Sequence
from itertools import chain

from raftviz.core.sim.units import US_PER_MS, US_PER_S
from raftviz.extras.report.cluster_log import ClusterLog
from raftviz.extras.report.conclusions.elections import Election
from raftviz.extras.report.conclusions.evidence import CitedLine, time_of
from raftviz.extras.report.conclusions.leaders import CLOSING_US
from raftviz.extras.report.conclusions.periods import LeaderlessView, Leadership
from raftviz.extras.report.conclusions.server_events import EventFinder

_USUAL_TIMEOUT_US = US_PER_S


class SignFinder:
    """Finds the last signs of leaders. Each sign is a line, with a time at which its leader worked or had not won."""

    def __init__(
        self,
        log: ClusterLog,
        elections: Mapping[int, Election],
        views: Mapping[int, Sequence[LeaderlessView]],
        events: EventFinder,
    ) -> None:
        self._views = views
        """The views of each server."""
        self._asking: dict[int, list[LeaderlessView]] = defaultdict(list)
        """For each term, the views in which a server first asked for votes in it."""
        for view in chain.from_iterable(views.values()):
            if view.asked_term:
                self._asking[view.asked_term].append(view)
        self._log, self._elections, self._closings = log, elections, events.closings
        self._starts_us = events.starts_us
        self.notice_us = 2 * (events.timeout_us or _USUAL_TIMEOUT_US)
        """The longest time that servers need to notice that they have lost contact."""
        self._replaced_us: dict[int, int] = {}
        """When each server last learned that another leader had replaced it."""

    def note(self, leadership: Leadership) -> None:
        """Note a leadership that has ended. Pass them in their order."""
        if leadership.end and leadership.why == "follower":
            self._replaced_us[leadership.end.server] = leadership.end.time_us

    def last_sign(
        self, leadership: Leadership, following: Leadership, trouble: CitedLine, *, is_direct: bool
    ) -> CitedLine | None:
        """Return the last sign of a leader. ``trouble`` is the line in which a server has missed it."""
        election = self._elections.get(following.term)
        is_next = following.term == leadership.term + 1 if leadership.term else is_direct
        later = self._elections.get(leadership.term + 1)
        if (
            leadership.is_victory
            and leadership.term
            and later
            and later.first.time_us < leadership.first.time_us
        ):
            return None  # it counted its votes after the next term had begun, so it may never have worked
        if not leadership.is_own:
            sign = self._foreign_sign(leadership, trouble)
        elif (
            leadership.end
            and leadership.why != "start"
            and is_next
            and election
            and election.kind == "transfer"
        ):
            sign = leadership.hand_over or min(leadership.end, trouble, key=time_of)
        else:
            sign = self._own_sign(leadership, trouble, is_next=is_next)
        if sign is None:
            return None
        rivals = None if is_next or not leadership.term else later
        limits = sign, leadership.removal, rivals.first if rivals else None
        return sign._replace(time_us=min(line.time_us for line in limits if line))

    def _own_sign(
        self, leadership: Leadership, trouble: CitedLine, *, is_next: bool
    ) -> CitedLine | None:
        end, until_us = leadership.end, trouble.time_us
        if not leadership.is_victory and (
            leadership.is_stalled or leadership.first.time_us > until_us
        ):
            return None  # the log shows only how its role ended
        if not (is_next or self._has_rivals(leadership) or leadership.why in ("", "start", "stop")):
            return leadership.first if leadership.is_victory else None
        if leadership.stop and leadership.stop.is_timed and leadership.stop.time_us <= until_us:
            return leadership.stop
        if end and end.is_timed and leadership.why == "no-majority" and end.time_us <= until_us:
            time_us = end.time_us - self.notice_us
            if leadership.is_victory or (is_next and trouble.server != leadership.leader):
                time_us = max(time_us, leadership.first.time_us)
            return end._replace(time_us=time_us)
        return self._last_line(leadership, trouble)

    def _has_rivals(self, leadership: Leadership) -> bool:
        """Return whether a line shows when the term after that of a leader began."""
        rivals = self._elections.get(leadership.term + 1) if leadership.term else None
        return bool(rivals and (rivals.candidates or (rivals.victory and rivals.victory.is_own)))

    def _foreign_sign(self, leadership: Leadership, trouble: CitedLine) -> CitedLine | None:
        """Guess when a leader without a log still worked. A follower can handle its messages much later."""
        won = self._elections.get(leadership.term)
        sign = won.first if won and won.first is not leadership.first else None
        if sign and leadership.first.time_us - sign.time_us <= US_PER_MS:
            sign = None  # no election is so quick, so this line is late
        closing = self._common_closing(leadership, leadership.last.time_us, trouble)
        if closing and not self.starts_between(leadership.last, closing):
            time_us = closing.time_us - self.notice_us
            sign = closing._replace(time_us=max(time_us, sign.time_us if sign else time_us))
        if sign is None:
            return None
        # A leader that was stalled handles all the messages that have waited at once.
        replaced_us = self._replaced_us.get(sign.server)
        if replaced_us is not None and abs(sign.time_us - replaced_us) <= CLOSING_US:
            return None
        return sign._replace(is_certain=False)

    def starts_between(self, first: CitedLine, last: CitedLine) -> bool:
        """Return whether the writer of the last line started between two lines."""
        starts_us = self._starts_us.get(last.server, [])
        return bisect_right(starts_us, first.time_us) < bisect_right(starts_us, last.time_us)

    def _last_line(self, leadership: Leadership, trouble: CitedLine) -> CitedLine | None:
        """Return the last line of a leader before the other servers can have missed it."""
        end, until_us = leadership.end, trouble.time_us
        if leadership.why == "follower" and (leadership.term or not leadership.is_victory):
            # A stalled leader can write lines long after it was replaced. Only its rivals show when that was.
            if not self._has_rivals(leadership):
                return leadership.first if leadership.is_victory else None
            until_us = min(until_us, self._elections[leadership.term + 1].first.time_us)
        if end and (leadership.why == "start" or end.time_us <= until_us):
            until_us = min(until_us, end.time_us - US_PER_S)
        elif (
            self._log.next_line_after(leadership.leader, until_us - self._log.precision_us)
            is not None
        ):
            until_us -= self.notice_us  # it still ran, but the others did not hear it
        if not leadership.is_victory:  # such a log does not have to show the end of the role
            return next(
                (line for line in (leadership.last, leadership.first) if line.time_us <= until_us),
                None,
            )
        time_us = max(
            leadership.first.time_us, self._log.last_line_until(leadership.leader, until_us) or 0
        )
        if closing := self._common_closing(leadership, time_us, trouble):
            time_us = max(time_us, closing.time_us - CLOSING_US)
        # A leader that was stalled writes its last lines long after the outage.
        line = leadership.last if leadership.last.time_us <= trouble.time_us else leadership.first
        return line._replace(time_us=time_us)

    def closing(
        self, leadership: Leadership, after_us: int, trouble: CitedLine
    ) -> CitedLine | None:
        """Return the line in which a follower notices that the process of its leader has ended."""
        if leadership.why not in ("", "start"):
            return None
        closings = self._closings.get(leadership.leader, [])
        at = bisect_left(closings, after_us, key=time_of)
        closing = closings[at] if at < len(closings) else None
        # A later closing is that of its next process.
        until_us = min(trouble, leadership.end or trouble, key=time_of).time_us
        return closing if closing and closing.time_us <= until_us else None

    def _common_closing(
        self, leadership: Leadership, after_us: int, trouble: CitedLine
    ) -> CitedLine | None:
        """Return the closing of a leader if a second server has noticed it, too."""
        closing = self.closing(leadership, after_us, trouble)
        if closing is None or closing not in leadership.common_closings:
            return None
        # If a follower times out much sooner than its timeout allows, the leader was silent before it ended.
        is_soon = trouble.time_us - closing.time_us + self._log.precision_us < self.notice_us // 3
        return None if is_soon else closing

    def without_clocks(
        self,
        sign: CitedLine,
        leadership: Leadership,
        following: Leadership,
        views: Sequence[LeaderlessView],
    ) -> tuple[CitedLine, bool]:
        """Move a sign to a time that does not rely on the clock of its leader. Also return whether this worked.

        ``views`` are those that last until the election of the next leader.
        """
        election, win = self._elections.get(following.term), following.first
        if election and election.kind == "transfer" and win.server in election.candidates:
            times_us, is_confirmed = [election.candidates[win.server].line.time_us], True
        else:
            own = self._loss_before(win)
            # No follower times out so soon after a message of its leader.
            soon = (
                view for view in views if view.first.time_us < sign.time_us + self.notice_us // 2
            )
            lost = [view for view in (own, *soon) if view and _lost(view) == leadership.leader]
            times_us = [view.first.time_us - self.notice_us for view in lost]
            is_confirmed = own in lost and not self._is_early(following)
        return sign._replace(time_us=min([sign.time_us, *times_us])), is_confirmed

    def _loss_before(self, line: CitedLine) -> LeaderlessView | None:
        """Return the view in which the writer of a line has last lost a leader."""
        views = self._views.get(line.server, ())
        at = bisect_right(views, line.time_us, key=lambda view: view.first.time_us)
        return next(filter(_lost, (views[earlier] for earlier in reversed(range(at)))), None)

    def _is_early(self, leadership: Leadership) -> bool:
        """Return whether all rivals of a leader ask for votes after its victory. Its clock can then be behind."""
        ends_us = [
            view.last.time_us
            for view in self._asking[leadership.term]
            if view.server != leadership.first.server
        ]
        return (
            min(ends_us, default=0)
            > leadership.first.time_us + 2 * CLOSING_US + self._log.precision_us
        )


def _lost(view: LeaderlessView) -> int:
    return view.last_leader or view.followed
