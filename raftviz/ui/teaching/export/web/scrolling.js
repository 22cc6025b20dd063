// Scrolls the page to what has just changed, because a phone can't show a picture and its text at once.

/** Whether the reader has scrolled since the last click or key. A finger that scrolls never clicks. */
let hasReaderScrolled = false;
addEventListener("wheel", () => (hasReaderScrolled = true), { passive: true });
addEventListener("pointerdown", ({ target }) => (hasReaderScrolled = !target.closest("#controls")), true);
for (const name of ["click", "change"]) addEventListener(name, () => (hasReaderScrolled = false), true);
addEventListener("keydown", ({ key }) => (hasReaderScrolled = key === "ArrowUp" || key === "ArrowDown"), true);

const VIEW_MARGIN = 4;
let scrollRequest;

/** Return where the bars that stay at the bottom of the screen begin. */
function visibleBottom() {
  const bars = [...document.querySelectorAll("#controls, .playback, .confirming")];
  const fixed = bars.filter((bar) => bar.offsetHeight && getComputedStyle(bar).position === "fixed");
  return Math.min(innerHeight, ...fixed.map((bar) => bar.getBoundingClientRect().top));
}

/** Scroll as little as it takes to show the elements, unless the reader has scrolled. If they don't all fit, earlier ones win.
 * This waits until the caller has filled the page, and it never scrolls a page around a frame. */
function bringIntoView(...nodes) {
  cancelAnimationFrame(scrollRequest);
  scrollRequest = requestAnimationFrame(() => {
    if (hasReaderScrolled) return;
    const [boxes, end] = [nodes.filter((node) => node?.offsetHeight).map((node) => node.getBoundingClientRect()), visibleBottom()];
    let change = 0;
    for (const { top, bottom } of boxes.reverse()) change = Math.min(top - VIEW_MARGIN, Math.max(change, bottom + VIEW_MARGIN - end));
    scrollBy(0, change);
  });
}
