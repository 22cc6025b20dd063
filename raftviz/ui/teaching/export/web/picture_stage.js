// Shows the pictures that raftviz/ui/teaching/export/stage_pictures.py has prepared. A playback is a list of pictures.
const FADE_MS = 450;
const PICTURE_MS = 1500;
const WORD_MS = 220;

const placedSpots = ({ placed, spots }) => placed ?? spots.map((spot) => data.spots[spot]);
const pictureCanvas = (picture) => paintedCanvas(picture.size, placedSpots(picture), picture.words ?? picture.caption);

/** Return the scale below which a finger would touch two targets. Messages can be too close for any scale. */
function leastScale(targets) {
  const distances = targets.flatMap((a, at) => targets.slice(0, at).map((b) => Math.max(Math.abs(a.x - b.x), Math.abs(a.y - b.y))));
  const finger = phoneScreen.matches && targets.every(({ isTile }) => isTile) ? NARROW_TILE : data.finger;
  return Math.min(1.5, finger / Math.min(...distances));
}

const phoneScreen = matchMedia("(max-width: 599px)");
/** On a phone, a tile can be narrower than a finger, so that the logs fit. A mark counts only once it's confirmed. */
const NARROW_TILE = 30;
const GAP = 6;

/** Return a picture whose cards stand below its ring, if they stood beside it. Its first `cardSpots` spots are the cards. */
function stacked(picture) {
  const { ring, logs, cardSpots } = picture;
  if (!logs?.[0]) return picture;
  const edges = picture.spots.slice(0, cardSpots).flatMap((number) => {
    const [symbol, , y] = data.spots[number];
    const [, top, , height] = data.symbols[symbol];
    return [y + top, y + top + height];
  });
  const [top, bottom] = edges.length ? [Math.min(...edges), Math.max(...edges)] : [0, 0];
  const width = Math.max(ring[2], logs[2]);
  const moved = (x, y, isCard) => (isCard ? [x - logs[0] + (width - logs[2]) / 2, y - top + ring[3] + GAP] : [x + (width - ring[2]) / 2, y]);
  const placed = placedSpots(picture).map(([symbol, x, y], at) => [symbol, ...moved(x, y, at < cardSpots)]);
  const targets = picture.targets.map((target) => {
    const [x, y] = moved(target.x, target.y, target.isTile);
    return { ...target, x, y };
  });
  return { ...picture, size: [width, ring[3] + GAP + bottom - top], placed, targets };
}

class PictureStage {
  /** With `stacks`, a phone shows the cards below the ring. */
  constructor(node, stacks = false) {
    Object.assign(this, { node, stacks });
    this.panels = element("div.panels");
  }

  stop() {
    clearTimeout(this.timer);
  }

  /** Show a picture with elements below it. `buttonOf` returns the button for the value of a target. */
  show(prepared, below, buttonOf) {
    this.stop();
    const picture = this.stacks && phoneScreen.matches ? stacked(prepared) : prepared;
    const [width, height] = picture.size;
    const frame = Object.assign(element("div.picture", pictureCanvas(picture)), { tabIndex: -1 });
    const targets = buttonOf ? picture.targets : [];
    for (const { value, x, y, wide, high, isTile } of targets) {
      const target = frame.appendChild(buttonOf(value));
      target.classList.toggle("tile", isTile);
      const shares = { left: x / width, top: y / height, width: wide / width, height: high / height };
      for (const [name, share] of Object.entries(shares)) target.style[name] = `${100 * share}%`;
    }
    frame.style.minWidth = `${Math.ceil(width * Math.max(0.7, leastScale(targets)))}px`;
    this.node.style.setProperty("--least-width", frame.style.minWidth);
    frame.style.maxWidth = `calc((var(--picture-height) - var(--panel-height, 0px)) * ${width / height})`;
    const previous = this.node.querySelector(".picture canvas");
    if (previous && !stillness.matches) {
      frame.firstChild.after(Object.assign(previous, { className: "fading", ariaHidden: true }));
      previous.animate({ opacity: [1, 0] }, { duration: FADE_MS, fill: "forwards" }).onfinish = () => previous.remove();
    }
    showPanels(this.panels, picture.panels);
    this.replace(element("div.view", frame), this.panels, below ?? "");
  }

  /** Replace the contents. The focus stays on the button with the same name, or else moves to the last button. */
  replace(...children) {
    const focused = document.activeElement;
    const hadFocus = this.node.contains(focused);
    // The hint stays while the new picture is measured. Otherwise, the page would jump.
    if (this.node.querySelector(".view.cut-off") && children[0].matches(".view")) children[0].classList.add("cut-off");
    this.node.replaceChildren(...children);
    markCutOff();
    const buttons = hadFocus ? [...this.node.querySelectorAll("button:enabled")] : [];
    (buttons.find(({ name }) => name === focused.name) ?? buttons.at(-1))?.focus({ preventScroll: true });
  }

  /** Show the picture `at` of a playback. If the playback has a `sequel`, this function shows what follows it.
   * `onPicture` receives the index of each shown picture, and whether the next one follows by itself. */
  showPlayback(playback, at, isPlaying = false) {
    const { pictures, title, sequel, onPicture } = playback;
    if (at === pictures.length) return sequel();
    const isEnd = at === pictures.length - 1 && !sequel;
    const plays = isPlaying && !isEnd;
    const control = (name, text, disabled, ...place) => Object.assign(button("button", () => this.showPlayback(playback, ...place), text), { name, disabled });
    const controls = element(
      "div.row.playback",
      element("span.muted", `${title} ${at + 1} of ${pictures.length}`),
      control("earlier", "Earlier", !at, at - 1),
      isEnd ? control("play", "Replay", false, 0, true) : control("play", plays ? "Pause" : "Play", false, at, !plays),
      control("later", "Later", isEnd, at + 1),
    );
    this.show(pictures[at], controls);
    if (plays) this.timer = setTimeout(() => this.showPlayback(playback, at + 1, true), PICTURE_MS + WORD_MS * pictures[at].caption.split(" ").length);
    // What `onPicture` brings into view, such as a verdict, takes the place of this.
    bringIntoView(this.node);
    onPicture(at, plays);
  }

  /** Show the endings of a story as cards, or as diagrams. If these need two sheets, `sheet` selects one. */
  showEndings(story, showsCards = story.prefersCards, sheet = 0) {
    this.stop();
    bringIntoView(this.node);
    const { endings, diagrams, switches } = story;
    const control = (name, text, ...view) => Object.assign(button("button", () => this.showEndings(story, ...view), text), { name });
    const controls = element(
      "div.row",
      !showsCards && diagrams.length > 1 && control("other-run", switches.otherRun, false, 1 - sheet),
      control("cards-or-diagram", showsCards ? switches.diagram : switches.cards, !showsCards, sheet),
    );
    if (!showsCards) return this.replace(element("div.view.ending-diagram", pictureCanvas(diagrams[sheet])), controls);
    const sides = endings.map((ending) => {
      const caption = element(ending.isHarm ? "p.broken" : "p", ending.caption);
      return element("div", element("h2", ending.title), pictureCanvas(ending), caption);
    });
    this.replace(element("div.endings", ...sides), controls);
  }
}
