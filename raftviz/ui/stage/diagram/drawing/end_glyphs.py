"""Draw the ends of a diagram's lanes."""

from collections.abc import Mapping

from raftviz.core.explain.harms.harm import Harm
from raftviz.core.sim.host import shown_log
from raftviz.ui.base.theme.entry_tile import TileLook, tile
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import (
    Drawing,
)
from raftviz.ui.base.theme.snapshot_frame import SnapshotLook, snapshot_frame
from raftviz.ui.base.theme.tile_shape import COMMIT_WORDS
from raftviz.ui.stage.diagram.drawing import symbols
from raftviz.ui.stage.diagram.drawing.panel_drawing import PanelDrawing
from raftviz.ui.stage.diagram.events.lanes import lane_state, log_tiles
from raftviz.ui.stage.diagram.layout.frame import FOLD_WIDTH, commit_width

KEY_WIDTH = 25
"""The room for the key below the logs, in text sizes."""


class EndDrawing(PanelDrawing):
    """Draws the roles or the logs, and the key of their tiles."""

    def ends(self) -> Drawing:
        """Draw the role or the log that each server has at present. An answer has both."""
        harm = self._scope.until(self.now).harm
        has_logs = self._sheet.log_columns and not self.now.secrecy.hides_cards
        right = self._panel.frame.right
        left, width = self._area.x + self._area.w, commit_width(self._scope, self._font)
        if width and self.now.secrecy.names_commit_indexes:
            yield from self._commit_indexes(left, width)
        if self._scope.cited or not has_logs:
            yield from self._roles(left + width, self._sheet.logs_left if has_logs else right, harm)
        if has_logs:
            servers = {lane: y for lane, y in self._ys.items() if lane > 0}
            yield from self._logs(servers, self._sheet.logs_left, harm)

    def _commit_indexes(self, left: float, width: float) -> Drawing:
        hosts, ink, font = self.now.state.hosts, self._theme.text, self._font
        boxes = {
            lane: Box(left, y - 0.8 * font, width, 1.6 * font)
            for lane, y in self._ys.items()
            if lane in hosts
        }
        for lane, box in boxes.items():
            host = hosts[lane]
            if box is min(boxes.values()):
                yield self._text("commitIndex", box.moved(0, -1.55 * font), ink)
            if host.is_up and "commit_index" not in host.unknown:
                yield self._text(str(host.server.commit_index), box, ink, bold=True)

    def _roles(self, left: float, right: float, harm: Harm) -> Drawing:
        now, theme, font = self.now, self._theme, self._font
        states = {lane: lane_state(now, lane, now.count) for lane in self._ys}
        # Without their terms, two leaders would look illegal.
        has_rivals = sum(state.leads for state in states.values() if state) > 1
        for lane, y in self._ys.items():
            if (state := states[lane]) is None:
                continue
            box = Box(left + 0.4 * font, y - 0.8 * font, right - left - 0.6 * font, 1.6 * font)
            if self._scope.cited and lane == next(at for at in self._ys if at > 0):
                yield self._text("now", box.moved(0, -2.05 * font), theme.text, bold=True)
            if self._scope.cited and state.term:  # The role and the term share the lane.
                box = box.moved(0, -0.55 * font)
            if state.leads:
                colors = theme.term(state.term)
                fill, ink, line = (
                    (theme.broken_soft, theme.broken, theme.broken)
                    if lane in harm.servers
                    else (colors.solid, colors.on_solid, colors.line)
                )
                yield from symbols.pill(box, state.role, fill, ink, self._sizes, line)
            else:
                yield self._text(state.role, box.grown(0.3 * font, 0), theme.muted)
            if state.term and (self._scope.cited or (has_rivals and state.leads)):
                yield self._text(f"term {state.term}", box.moved(0, 1.4 * font), theme.muted)

    def _logs(self, servers: dict[int, float], left: float, harm: Harm) -> Drawing:
        now, theme, font, columns = self.now, self._theme, self._font, self._sheet.log_columns
        cell = self._sheet.log_cell
        last = max((shown_log(now.state.hosts[lane]).last_index for lane in servers), default=0)
        for index in (index for index in columns if index <= last):
            skips = index > columns[0] and index - 1 not in columns
            yield self._text(
                f"{'…' * skips}#{index}",
                cell(index, min(servers.values()) - 2.05 * font),
                theme.muted,
            )
        for lane, y in servers.items():
            log = shown_log(now.state.hosts[lane])
            others = self._other_tiles(lane)
            for index, look in log_tiles(now, lane, columns, harm, font).items():
                colors = self._colors(is_shared=look == others.get(index))
                yield from tile(cell(index, y), look, colors, self._sizes.typeface)
                is_compared = (lane, index, log.term_at(index)) in self._scope.cited.outlined
                if is_compared and not now.secrecy.hides_marks:
                    yield symbols.halo(cell(index, y), theme.accent, theme)
            if covered := [index for index in columns if index <= log.snapshot_index]:
                box = cell(covered[-1], y)
                start = left + 2 if columns[0] > 1 else cell(1, y).x
                frame = SnapshotLook(
                    log.snapshot_index, log.snapshot_term if now.secrecy.shows_terms else 0, font
                )
                box = box._replace(x=start, w=box.x + box.w - start)
                yield from snapshot_frame(box, frame, theme, self._sizes.typeface)
            if 0 < log.last_index < columns[0]:
                room = Box(left + 2, y - font, self._panel.frame.right - left - 2, 2 * font)
                words = "ends at" if columns[1:] else "up to"
                yield self._text(f"{words} #{log.last_index}", room, theme.muted, -1)
                continue
            for x, is_folded in (
                (left, columns[0] > 1 and log.last_index and not covered),
                (cell(columns[-1], y).at(1, 0)[0] + 1, log.last_index > columns[-1]),
            ):
                if is_folded:
                    yield self._text(
                        "…", Box(x, y - font, FOLD_WIDTH * font, 2 * font), theme.muted
                    )
        if self._panel is self._sheet.panels[-1] and now.secrecy.shows_known_commits:
            yield from self._key()

    def _other_tiles(self, lane: int) -> Mapping[int, TileLook]:
        """Return the log tiles at the end of this lane in the compared branch, by index."""
        if self._other is None or lane not in (scope := self._other.scope).end.state.hosts:
            return {}
        return log_tiles(scope.end, lane, self._sheet.log_columns, scope.harm, self._font)

    def _key(self) -> Drawing:
        font, x = self._font, self._panel.frame.right - 4
        for commit, text in COMMIT_WORDS.items():
            label = self._text(
                text, Box(0, self._sheet.height - 1.1 * font, x, 1.1 * font), self._theme.muted, 1
            )
            sample = Box(
                label.x - 1.8 * font, self._sheet.height - 1.1 * font, 1.5 * font, 1.1 * font
            )
            yield label
            yield from tile(
                sample,
                TileLook(1, has_term=False, commit=commit, is_sample=True),
                self._colors(is_shared=self._other is not None),
                self._sizes.typeface,
            )
            x = sample.x - font
