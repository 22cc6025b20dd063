"""Creates the Qt palette and the Qt style sheet of a theme."""

import re
from string import Template

import attrs
from PySide6.QtGui import QColor, QPalette
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.theme.theme import Theme, blend


def palette_of(theme: Theme) -> QPalette:
    """Return the Qt palette of a theme. Qt itself calculates the colors that are not set here."""
    palette = QPalette(QColor(theme.raised), QColor(theme.window))
    roles = QPalette.ColorRole
    for role, color in (
        (roles.Window, theme.window),
        (roles.WindowText, theme.text),
        (roles.Base, theme.surface),
        (roles.AlternateBase, theme.raised),
        (roles.Text, theme.text),
        (roles.Button, theme.surface),
        (roles.ButtonText, theme.text),
        (roles.ToolTipBase, theme.surface),
        (roles.ToolTipText, theme.text),
        (roles.PlaceholderText, theme.muted),
        (roles.Highlight, theme.accent),
        (roles.HighlightedText, theme.on_accent),
        (roles.Link, theme.accent),
    ):
        palette.setColor(role, QColor(color))
    for role in (roles.WindowText, roles.Text, roles.ButtonText):
        palette.setColor(QPalette.ColorGroup.Disabled, role, QColor(theme.faint))
    return palette


_SHEET = Template("""\
QMainWindow, QDialog { background: $window; }
QToolTip { color: $text; background: $surface; border: 1px solid $edge; padding: 6px; }
QMenuBar { background: $window; color: $muted; padding: 0 4px; }
QMenuBar::item { padding: 3px 10px; background: transparent; border-radius: 6px; }
QMenuBar::item:selected { background: $accent_soft; color: $text; }
QMenu { background: $surface; color: $text; border: 1px solid $edge; padding: 6px; }
QMenu::item { padding: 5px 28px 5px 14px; border-radius: 6px; }
QMenu::item:selected { background: $accent_soft; }
QMenu::item:disabled { color: $faint; }
QMenu::separator { height: 1px; background: $edge; margin: 6px 4px; }
QStatusBar { background: $window; color: $muted; }
QStatusBar QToolButton { background: transparent; color: $accent; border: 1px solid transparent;
    border-radius: 4px; padding: 0 6px; font-weight: 600; }
QStatusBar QToolButton:hover, QStatusBar QToolButton:focus { border: 1px solid $accent;
    padding: 0 6px; }
QSplitter::handle { background: transparent; }
QSplitter#side-column::handle:vertical, QSplitter#beside-column::handle:vertical {
    background: qlineargradient(x1: 0, y1: 0, x2: 0, y2: 1, stop: 0.49 transparent, stop: 0.5 $edge,
    stop: 0.62 $edge, stop: 0.63 transparent); }
QTabBar { background: transparent; qproperty-drawBase: 0; qproperty-elideMode: ElideNone;
    qproperty-usesScrollButtons: true; }
QTabBar::tab { background: transparent; color: $muted; border: none; padding: 3px 10px;
    margin: 0px 0px 2px 0px; border-radius: 6px; }
QTabBar::tab:selected { background: $accent_soft; color: $accent; }
QTabBar::tab:hover:!selected { color: $text; }
QTabBar::tab:focus { border: 2px solid $accent; padding: 1px 8px; }
QToolButton#close-card { color: $muted; background: transparent; border: 1px solid transparent;
    border-radius: 6px; padding: 1px 5px; }
QToolButton#close-card:hover, QToolButton#close-card:focus { color: $text; border-color: $accent; }
#toolbar QToolButton, #play-bar QToolButton[tool="true"] { padding: 5px 9px; }
#toolbar QToolButton:focus, #play-bar QToolButton[tool="true"]:focus { padding: 4px 8px; }
#toolbar QToolButton[tight="true"] { padding: 5px 4px; }
#toolbar QToolButton[tight="true"]:focus { padding: 4px 3px; }
#toolbar QToolButton#type-request { padding-left: 0; padding-right: 0; }
#toolbar QToolButton:pressed { background: $accent_soft; }
#toolbar QToolButton#search { color: $muted; }
QFrame#switch { background: $tint; border: 1px solid $rim; border-radius: 9px; }
#toolbar #switch QToolButton { background: transparent; }
#toolbar #switch QToolButton:!focus:!hover { border-color: transparent; }
#toolbar #switch QToolButton[blocked="true"] { color: $muted; }
#toolbar #switch QToolButton[current="true"] { color: $accent; background: $accent_soft; }
#play-bar QToolButton[bare="true"] { background: transparent; border: 2px solid transparent; padding: 3px; }
#play-bar QToolButton[bare="true"]:hover, #play-bar QToolButton[bare="true"]:focus { border-color: $accent; }
#play-bar QToolButton[primary="true"] { border: 2px solid $accent; border-radius: 19px; padding: 0; }
#play-bar QToolButton[primary="true"]:focus { border-color: $text; }
QFrame[card="true"] { background: $surface; border: 1px solid $edge; border-radius: 10px; }
QFrame[card="true"][frameless="true"] { background: transparent; border-color: transparent; }
QSplitter#side-column { border: none; border-left: 1px solid transparent; }
QSplitter#side-column[beside="true"] { border-left-color: $edge; }
QFrame[card="true"][ruled="true"] { border-color: transparent; border-left-color: $edge; border-radius: 0; }
QFrame[card="true"][focused="true"] { border: 2px solid $accent; }
QFrame#figure-box { background: $surface; border: 1px solid $muted; border-radius: 4px; }
QLabel#figure-title { color: $surface; background: $muted; padding: 4px 8px; }
QLabel#focus-tag { color: $on_accent; background: $accent; border-radius: 6px; padding: 1px 8px;
    font-weight: 600; }
QLabel[tone="strong"] { font-weight: 600; }
QToolButton[small="true"], QPushButton[small="true"] { padding: 3px 10px; }
QToolButton[small="true"]:focus, QPushButton[small="true"]:focus { padding: 2px 9px; }
QPushButton#move { color: $accent; border: 1px solid $accent; padding: 1px 8px; min-height: 0; }
QPushButton#move:focus { border-width: 2px; padding: 0 7px; }
QFrame#caption { background: transparent; border: none; }
QFrame#result-line { background: $raised; border-radius: 8px; }
QLabel[harm="true"] { color: $broken; }
QFrame#caption:focus { border: 2px solid $accent; border-radius: 8px; }
QLabel[asks="true"]:hover, QLabel[asks="true"]:focus { color: $accent;
    text-decoration: underline; }
QLabel { color: $text; background: transparent; }
QLabel[tone="muted"] { color: $muted; }
QLabel[tone="accent"] { color: $accent; font-weight: 600; }
QLabel[tone="good"] { color: $good; font-weight: 600; }
QLabel[tone="broken"] { color: $broken; font-weight: 600; }
QFrame[pointed="true"] { background: $accent_soft; border-radius: 4px; }
QLabel#note { background: $raised; border: 1px solid $rim; border-radius: 8px; padding: 12px; }
QLabel#hint { background: $accent_soft; border: 1px solid $accent; border-radius: 8px;
    padding: 5px 12px; }
QLabel#hint[ready="false"] { background: $surface; border-color: $faint; }
QLabel#hint[ready="true"] { background: $accent; color: $on_accent; }
QPushButton, QToolButton { background: $tint; color: $text; border: 1px solid $rim;
    border-radius: 8px; padding: 6px 12px; }
QToolButton[compact="true"] { padding: 1px 10px; border-radius: 6px; }
QToolButton[compact="true"]:focus { padding: 0 9px; }
QPushButton:hover, QToolButton:hover { border-color: $muted; }
QPushButton:pressed, QToolButton:pressed { background: $accent_soft; }
QPushButton:checked, QToolButton:checked { background: $accent_soft; border-color: $accent; }
QPushButton:disabled, QToolButton:disabled { color: $faint; }
QPushButton:focus, QToolButton:focus { border: 2px solid $accent; padding: 5px 11px; }
QPushButton[primary="true"], QToolButton[primary="true"] { background: $accent; color: $on_accent;
    border-color: $accent; font-weight: 600; }
QPushButton[cell="true"] { padding: 3px 2px; }
QPushButton[cell="true"]:focus { padding: 2px 1px; }
QPushButton[usual="true"] { color: $accent; background: $accent_soft; font-weight: 600; }
QFileDialog QToolButton, QFileDialog QToolButton:focus { padding: 2px; }
QToolButton#time { font-weight: 600; }
QToolButton#auto-speed, QToolButton#drawer { color: $muted; }
#play-bar QToolButton#auto-speed:checked { color: $accent; background: $accent_soft; }
QToolButton#present { color: $accent; background: $accent_soft; border: 1px solid transparent;
    border-radius: 11px; padding: 2px 10px; font-weight: 600; }
QToolButton#present:hover, QToolButton#present:focus { border-color: $accent; }
QToolButton#choose-plots::menu-indicator,
QToolButton#time::menu-indicator { image: none; width: 0; }
QPlainTextEdit { background: $surface; color: $text; border: 1px solid $edge; border-radius: 8px;
    padding: 4px 8px; }
QPlainTextEdit:focus { border: 2px solid $accent; padding: 3px 5px; }
QTreeView { background: $surface; color: $text; border: none; outline: none; }
QTreeView::item { padding: 3px 4px; }
QTreeView::item:selected { background: $accent_soft; color: $text; }
QTreeView:focus { border: 2px solid $accent; border-radius: 4px; }
QToolButton:checked { border: 2px solid $accent; background: $accent_soft; padding: 5px 11px; }
QPushButton[primary="true"]:disabled, QToolButton[primary="true"]:disabled { background: $raised;
    color: $faint; border-color: $rim; }
QLineEdit, QSpinBox { background: $surface; color: $text; border: 1px solid $edge;
    border-radius: 8px; padding: 6px 10px; }
QSpinBox { padding: 3px 6px 3px 8px; min-height: 22px; }
QSpinBox::up-button, QSpinBox::down-button { border: none; background: transparent; width: 22px; }
QSpinBox::up-button { subcontrol-position: top right; }
QSpinBox::down-button { subcontrol-position: bottom right; }
QSpinBox::up-arrow, QSpinBox::down-arrow { image: none; width: 0; height: 0; }
QSpinBox:disabled { color: $muted; background: $raised; }
QSpinBox:focus { border: 2px solid $accent; padding: 2px 5px 2px 7px; }
QLineEdit:focus { border: 2px solid $accent; padding: 5px 9px; }
QLineEdit[wrong="true"], QSpinBox[wrong="true"] { border-color: $broken; }
QLineEdit[value="true"] { padding: 2px 6px; border-radius: 6px; }
QLineEdit[value="true"]:focus { padding: 1px 5px; }
QLineEdit[value="true"][changed="true"] { color: $accent; background: $accent_soft; }
QLineEdit[value="true"]:disabled, QLabel[value="true"]:disabled { color: $faint; }
QPushButton[bare="true"] { background: transparent; border: 2px solid transparent; padding: 1px;
    border-radius: 6px; }
QPushButton[bare="true"]:hover, QPushButton[bare="true"]:focus { border-color: $accent; }
QComboBox { background: $tint; color: $text; border: 1px solid $rim; border-radius: 8px;
    padding: 3px 8px; }
QComboBox { combobox-popup: 0; }
QComboBox QAbstractItemView::item { padding: 3px 8px; }
QComboBox QAbstractItemView::item:selected { background: $accent_soft; color: $text; }
QComboBox:hover { border-color: $muted; }
QComboBox:focus { border: 2px solid $accent; padding: 2px 7px; }
QComboBox:disabled { color: $muted; }
QComboBox::drop-down { border: none; width: 18px; }
QFileDialog QComboBox::down-arrow { width: 0; height: 0; border-top: 5px solid $text;
    border-left: 4px solid $raised; border-right: 4px solid $raised; }
QSlider#setting { min-height: 24px; }
QSlider#setting::groove { height: 4px; background: $link; border-radius: 2px; }
QSlider#setting::handle { width: 16px; margin: -8px 0; background: $accent; border: 2px solid $surface;
    border-radius: 10px; }
QSlider#setting[switch="true"] { min-width: 42px; max-width: 42px; }
QSlider#setting[switch="true"]::groove { height: 20px; border-radius: 10px; }
QSlider#setting[switch="true"]::handle { margin: 0; }
QSlider#setting[quiet="true"]::handle { background: $muted; }
QSlider#setting::handle:focus { border-color: $text; }
QTreeView#case-moves { border: 2px solid transparent; }
QTreeView#case-moves:focus { border-color: $accent; }
QTreeView#case-moves::item { padding: 2px 4px; }
QRadioButton { color: $text; spacing: 8px; padding: 2px; border: 1px solid transparent;
    border-radius: 6px; }
QRadioButton:focus { border-color: $accent; }
QRadioButton:disabled { color: $muted; }
QRadioButton::indicator { width: 10px; height: 10px; border: 2px solid $muted; border-radius: 7px;
    background: $surface; }
QRadioButton::indicator:checked { background: $accent; border-color: $accent; }
QListView { background: $surface; color: $text; border: 1px solid $edge; border-radius: 8px;
    selection-background-color: $accent_soft; selection-color: $text; }
QListView#guide-list { background: $raised; border-color: $rim; border-radius: 12px; padding: 6px 0; }
QTableView { background: $surface; color: $text; border: none; }
QHeaderView, QTableCornerButton::section { background: $surface; border: none; }
QHeaderView::section { background: $surface; color: $muted; border: none; padding: 1px 8px; }
QHeaderView::section:vertical { color: $text; font-weight: 600; padding: 1px 14px; }
QFrame[block="plain"] { background: $raised; border: 1px solid $rim; border-radius: 12px; }
QFrame[block="plain"] QPushButton[small="true"] { background: $surface; }
QFrame[block="question"] { background: $accent_soft; border: none; border-radius: 12px; }
QLineEdit[hands="true"], QLineEdit[hands="true"]:focus { padding: 0 2px; border-width: 2px; }
QLineEdit[hands="true"][quiet="true"]:!hover { border-color: transparent; background: transparent; }
QPushButton[choice="true"] { text-align: left; border-radius: 10px; }
QPushButton[choice="true"]:hover:enabled { background: $accent_soft; }
QPushButton[row="true"] { text-align: left; background: transparent; padding: 2px 6px;
    border: 1px solid transparent; border-radius: 6px; }
QPushButton[row="true"]:hover { background: $accent_soft; }
QPushButton[row="true"]:focus { border: 2px solid $accent; padding: 1px 5px; }
QPushButton[question="true"] { text-align: left; color: $accent; background: transparent;
    padding: 1px 2px; border: 2px solid transparent; border-radius: 6px; }
QPushButton[question="true"]:hover { background: $accent_soft; }
QPushButton[question="true"]:checked { color: $text; background: $accent_soft; }
QPushButton[question="true"]:focus { border-color: $text; }
QPushButton[choice="true"]:disabled { color: $text; }
QPushButton[choice="true"]:checked { background: $accent_soft; border: 2px solid $accent;
    padding: 5px 11px; font-weight: 600; }
QPushButton[choice="true"]:focus { border-color: $text; }
QPushButton[candidate="true"]:!checked:!focus { border: 1px dashed $accent; }
QPushButton[waits="true"]:disabled { color: $muted; background: transparent;
    border: 1px dashed $faint; }
QPushButton[chosen="true"] { border: 2px solid $accent; padding: 5px 11px; font-weight: 600; }
QPushButton[right="true"] { border: 2px solid $good; padding: 5px 11px; background: $good_soft;
    font-weight: 600; }
QPushButton[wrong="true"] { border: 2px solid $broken; padding: 5px 11px; }
QPushButton[large="true"], QPushButton[large="true"]:focus, QPushButton[large="true"]:checked {
    border-width: 2px; border-radius: 12px; padding: 10px 13px; }
QLabel[verdict="true"] { background: $raised; border-radius: 10px; padding: 6px 8px; }
QLabel[verdict="true"][tone="good"] { background: $good_soft; }
QLabel[verdict="true"][tone="broken"] { background: $broken_soft; }
QPushButton#go-on:disabled, QPushButton[large="true"][primary="true"]:disabled { border-color: $rim; }
QPushButton#go-on { padding: 7px 13px; border-width: 2px; border-radius: 10px; }
QPushButton[link="true"] { color: $muted; background: transparent; border-color: transparent;
    padding: 6px 5px; }
#lesson-bar QPushButton[link="true"] { color: $accent; font-weight: 600; }
QPushButton[inline="true"] { color: $accent; padding-left: 0; }
QPushButton#why-selected { padding: 0 2px; border-width: 2px; }
QPushButton#all-lessons { padding-left: 0; }
QPushButton[link="true"]:checked { color: $text; background: $accent_soft; }
QPushButton[link="true"]:hover { color: $accent; }
QPushButton[link="true"]:disabled { color: $faint; }
QPushButton[link="true"]:focus { border: 2px solid $accent; padding: 5px 4px; }
QPushButton[link="true"][accent="true"] { color: $accent; font-weight: 600; }
#folded-lines { border: none; border-bottom: 1px solid $edge; }
#folded-lines QPushButton { color: $muted; background: transparent; border: 2px solid transparent;
    padding: 2px 0; text-align: left; }
#folded-lines QPushButton[won="true"] { color: $good; }
#folded-lines QPushButton:hover { color: $accent; }
#folded-lines QPushButton:checked { color: $accent; background: $accent_soft; }
#folded-lines QPushButton:focus { border-color: $accent; }
QPushButton[tile="true"] { background: $raised; border-radius: 12px; }
QPushButton[tile="true"]:hover { border-color: $accent; }
QPushButton[tile="true"]:pressed { background: $accent_soft; }
QPushButton[pictured="true"] { background: transparent; border-radius: 15px; }
QPushButton[pictured="true"]:!focus { border-color: transparent; }
QPushButton[pictured="true"]:hover { background: $accent_soft; }
QPushButton[invites="true"] { color: $accent; background: $accent_soft; border-radius: 12px;
    font-weight: 600; }
QPushButton[invites="true"]:!focus:!hover { border-color: transparent; }
QPushButton[invites="true"]:disabled { color: $faint; background: $raised; }
QPushButton[tile="true"]:disabled { background: transparent; }
QPushButton[row="true"]:!focus:!hover { border-color: transparent; }
QPushButton[tile="true"][row="true"]:!hover { background: transparent; }
QPushButton[tile="true"][next="true"]:enabled { background: $accent_soft; }
QPushButton[row="true"] > QPushButton[link="true"][accent="true"] { padding: 0; font-weight: 400; }
QPushButton#main[compact="true"] { padding: 6px 12px; }
QLabel#divider { border-top: 1px solid $edge; margin: 0 6px; padding: 7px 0 3px 0; }
QProgressBar#series { background: $edge; border: none; border-radius: 3px; margin: 6px 8px 6px 0;
    min-height: 6px; max-height: 6px; }
QProgressBar#series::chunk { background: $accent; border-radius: 3px; }
QPushButton#main { padding: 10px 34px; border: 2px solid $accent; }
QPushButton#main:focus, QPushButton[primary="true"]:focus, QToolButton[primary="true"]:focus {
    border-color: $text; }
QLabel[links="true"]:focus { background: $accent_soft; border-radius: 4px; }
QScrollArea, QScrollArea > QWidget > QWidget { background: transparent; border: none; }
QScrollBar:vertical { width: 10px; background: transparent; margin: 2px; }
QScrollBar:horizontal { height: 10px; background: transparent; margin: 2px; }
QScrollBar::handle { background: $edge; border-radius: 3px; min-width: 24px; min-height: 24px; }
QScrollBar::handle:hover { background: $faint; }
QScrollBar::add-line, QScrollBar::sub-line { width: 0; height: 0; }
""")
"""The style sheet of the application. The names after ``$`` are colors of the theme, or of ``sheet_of``."""

_SELECTOR_START = re.compile(r"(\n|, )(?=[Q#][^{};]*\{)")


def sheet_of(theme: Theme) -> str:
    """Return the style sheet that gives the whole application the colors of this theme."""
    good_soft = blend(theme.surface, theme.good, 0.1)
    # A tint alone is too faint for a projector, and for users who need a high contrast.
    rim = theme.edge if theme.stroke > 1 else "transparent"
    # A translucent button stands out on the paper and on a tinted card alike.
    tint = theme.raised if theme.stroke > 1 else f"#73{theme.edge[1:]}"
    colors = attrs.asdict(theme, recurse=False)
    return _SHEET.substitute(colors, good_soft=good_soft, rim=rim, tint=tint)


def window_sheet(theme: Theme, name: str) -> str:
    """Return the style sheet of a theme, limited to the main window with this object name."""
    sheet = _SELECTOR_START.sub(rf"\1#{name} ", sheet_of(theme))
    return sheet.replace("QMainWindow", f"#{name}")


def set_style_property(widget: QWidget, name: str, value: object) -> None:
    """Set a widget property that the style sheet uses.

    If the value changed, apply the style sheet to the widget again.
    """
    if widget.property(name) != value:
        widget.setProperty(name, value)
        widget.style().unpolish(widget)
        widget.style().polish(widget)
