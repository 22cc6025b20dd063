"""The controller that plans partitions and performs typed actions."""

from raftviz.core.offers.moves import clicks_of
from raftviz.core.session.refusal import refusal_of
from raftviz.core.sim.actions.types import Action, ExchangeMove
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.stage.ring.dialogs import ActPrompt
from raftviz.ui.stage.ring.partition_planner import PartitionPlanner
from raftviz.ui.stage.ring.planned_partition import Direction
from raftviz.ui.stage.ring.touch.controller import connect_pointer
from raftviz.ui.stage.ring.widget import ClusterCanvas


class ClusterController:
    """Lets the user plan partitions and type actions."""

    def __init__(self, context: AppContext) -> None:
        self._context = context
        self._canvases: list[ClusterCanvas] = []

    # Partitions

    def connect_canvas(self, canvas: ClusterCanvas) -> None:
        """Connect a cluster diagram, so that the user's actions in the diagram change the simulation."""
        self._canvases.append(canvas)
        connect_pointer(self._context.controller, canvas)
        canvas.planner.toggled.connect(lambda: self._planning_changed(canvas.planner))
        self._context.controller.comparing.changed.connect(canvas.planner.stop)

    def _planning_changed(self, planner: PartitionPlanner) -> None:
        if planner.is_active:
            mode = Mode("Cancel the partition", lambda: planner.is_active, planner.stop)
            self._context.modes.enter(mode, has_hint=True)
        self._context.update_actions()

    @property
    def _canvas(self) -> ClusterCanvas:
        """The diagram of the current branch. While two branches are compared, each has a diagram."""
        branch = self._context.controller.session.branch
        # If an author hides the ring, only the stage around it is visible.
        window = self._context.window
        shown = [
            canvas
            for canvas in self._canvases
            if (canvas.parentWidget() or canvas).isVisibleTo(window)
        ]
        if not shown:  # The window's own canvas is the first, and those of a comparison follow.
            is_comparing = self._context.controller.comparing.beside is not None
            shown = self._canvases[1:] if is_comparing else self._canvases
        return next((canvas for canvas in shown if canvas.branch is branch), shown[0])

    @property
    def _planner(self) -> PartitionPlanner:
        return self._canvas.planner

    @property
    def is_planning(self) -> bool:
        """Whether the user is planning a partition."""
        return any(canvas.planner.is_active for canvas in self._canvases)

    def partition(self) -> None:
        """Let the user plan a partition. If a partition is already planned, start it."""
        self._context.arrangement.uncover_stage()
        if self._planner.is_active:
            self._planner.accept()
        else:
            self._planner.begin(suggests=not self._canvas.is_in_lesson)

    def partition_one_way(self) -> None:
        """Let the user plan a partition in which messages are lost in only one direction.

        If the user is already planning a partition, change the direction in which messages are
        lost.
        """
        self._context.arrangement.uncover_stage()
        if self._planner.is_active:
            self._planner.turn()
        else:
            self._planner.begin(Direction.FORTH, suggests=not self._canvas.is_in_lesson)

    # Perform actions that the user types

    def ask_action(self) -> None:
        """Open the dialog in which the user types an action, and perform this action."""
        controller = self._context.controller
        history = controller.session.history
        machine = history.settings.options.machine
        prompt = ActPrompt(
            len(controller.session.moment.servers),
            machine,
            lambda act: refusal_of(controller.session, controller.session.as_meant(act)),
            self._context.window,
            controller.naming,
            controller.session.moment.network.sites,
        )
        prompt.act_wanted.connect(self._perform_typed)
        self._context.open_dialog(prompt)

    def _perform_typed(self, act: Action) -> None:
        controller, clicks = self._context.controller, [act]
        session = controller.session
        counts_clicks = session.staging.permissions.counts_clicks and isinstance(act, ExchangeMove)
        if counts_clicks and not refusal_of(session, act):
            controller.finish_move()
            clicks = clicks_of(session.moment, act)
        for click in clicks:
            controller.actions.dispatch(click)
