"""The sheets behind the entrances: the commands of a job, and the clusters and scenarios to explore."""

from collections.abc import Callable
from functools import partial

from PySide6.QtGui import QAction

from raftviz.files.scenario_files import shipped_scenarios
from raftviz.system.plurals import counted
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import obstacle_of
from raftviz.ui.home.entrances import ENTRANCES, EXPLORE, MORE, TEACH
from raftviz.ui.home.sheet import HomeRequests, HomeSheet
from raftviz.ui.home.thumbnail import ScenarioThumbnail
from raftviz.ui.home.tiles import Tile

_SIZES = (3, 5, 7)

SCENARIOS = {
    "quiet-cluster": ("A quiet cluster", "A client keeps writing, and nothing fails."),
    "new-leader": ("A new leader", "The leader crashes, and the others elect a new one."),
    "split-vote": ("A split vote", "Two candidates get two votes each."),
    "leader-crashes": ("The leader crashes", "The next leader overwrites an uncommitted entry."),
    "partition": ("A partition heals", "Only the side with a majority can commit."),
    "returning-server": ("A server rejoins", "Its higher term forces the leader to step down."),
    "stale-read": ("A stale read", "An old leader returns a stale value."),
    "lost-entry": ("A lost entry", "Changing membership in one step can be unsafe."),
    "figure-7": ("The paper's Figure 7", "A new leader repairs six inconsistent logs."),
    "figure-8": ("The paper's Figure 8", "An entry on a majority can still be overwritten."),
    "storm": ("A storm", "Five servers sell seats despite many failures."),
}
"""A title and a sentence for each scenario that comes with raftviz, the simplest first."""

WHITEBOARDS = {
    "figure-7-moves": ("Figure 7, move by move", "Repair six inconsistent logs"),
    "figure-8-moves": ("Figure 8, move by move", "Lose an entry that's already on a majority"),
}
"""The same for the scenarios that begin on the whiteboard."""


def command_tile(action: QAction, wanted: HomeRequests, *, is_large: bool = False) -> Tile:
    """Return the tile of a command. If the command cannot run now, the tile says what to do first."""
    id_, title = action.objectName(), action.text().replace("&&", "&")
    obstacle = "" if action.isEnabled() else obstacle_of(action)
    tile = Tile(id_, title, obstacle or action.statusTip(), partial(wanted.command.emit, id_))
    tile.setEnabled(action.isEnabled())
    tile.title.setProperty("tone", None if action.isEnabled() else "muted")
    tile.setToolTip(action.toolTip())
    return tile.arrange_below() if is_large else tile.arrange()


def job_sheet(
    id_: str,
    context: AppContext,
    wanted: HomeRequests,
    start_cluster: Callable[[int], object],
) -> HomeSheet:
    """Return the sheet of an entrance. ``start_cluster`` receives a number of servers."""
    entrance = ENTRANCES[id_]
    up = (TEACH, ENTRANCES[TEACH].title) if id_ == MORE else ("", "Home")
    sheet = HomeSheet(id_, entrance.title, entrance.about, wanted, up)
    if id_ == EXPLORE:
        sizes = [_cluster_tile(size, start_cluster) for size in _SIZES]
        place = partial(_show_sites, context, wanted, start_cluster)
        sites = Tile("sites", "Several sites", "Data centers, zones, or regions", place)
        other = command_tile(context.actions["new"], wanted, is_large=True)
        sheet.add_section(
            "Start a cluster", [*sizes, sites.arrange_below(), other], narrowest=170, most=5
        )
        sheet.main_button = sizes[_SIZES.index(5)]
        boards = [
            command_tile(context.actions["new-whiteboard"], wanted, is_large=True),
            command_tile(context.actions["analyze"], wanted, is_large=True),
            *_scenario_tiles(WHITEBOARDS, wanted),
        ]
        sheet.add_section("Make moves on the whiteboard", boards, narrowest=215, most=4)
        scenarios = _scenario_tiles(SCENARIOS, wanted)
        sheet.add_section("Watch a scenario", scenarios, narrowest=270, most=4)
    for heading, commands in entrance.sections.items():
        # The commands of an extra exist only with this extra.
        if actions := [context.actions[id_] for id_ in commands if id_ in context.actions]:
            sheet.add_section(heading, [command_tile(action, wanted) for action in actions])
    sheet.column.addStretch(1)
    return sheet


def _show_sites(context: AppContext, wanted: HomeRequests, start: Callable[[int], object]) -> None:
    """Open *Sites* beside the user's own run. It would have no room in a lesson that's still open."""
    if context.controller.session.spoilers.is_prepared:
        start(5)
    wanted.command.emit("sites")


def _cluster_tile(size: int, start: Callable[[int], object]) -> Tile:
    about = f"Tolerates {counted(size // 2, 'crash')}"
    tile = Tile(f"servers-{size}", f"{size} servers", about, partial(start, size))
    return tile.arrange_below()


def _scenario_tiles(scenarios: dict[str, tuple[str, str]], wanted: HomeRequests) -> list[Tile]:
    files = shipped_scenarios()
    return [
        Tile(name, *texts, partial(wanted.file.emit, str(files[name]))).arrange_below(
            ScenarioThumbnail(name)
        )
        for name, texts in scenarios.items()
    ]
