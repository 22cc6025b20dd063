// The parts of a lesson's column that homework and shared pages have in common.
const NARRATION = "\u21b6";
const TICK = "\u2713";
const CROSS = "\u2717";

/** Return one line for each folded text, which has a `sign` and a `line`. A click calls `open` with the text. */
function foldedLines(texts, open) {
  const lines = texts.map((text) => {
    const line = button("button", () => open(text), element("span", text.sign), text.line);
    line.classList.toggle("lasting", Boolean(text.isLasting));
    return Object.assign(line, { title: text.line, disabled: Boolean(text.isLocked) });
  });
  queueMicrotask(fitEarlier); // By then, the caller has filled the column.
  return lines.length ? element("div.earlier", element("h3", "Earlier"), ...lines) : "";
}

/** Keep the lasting texts whole, the newest first, as long as the column needs no scrolling. */
function fitEarlier() {
  const lines = [...document.querySelectorAll(".earlier .lasting")].reverse();
  const bottom = innerHeight - (document.getElementById("controls")?.offsetHeight ?? 0);
  for (const line of lines) line.classList.remove("whole");
  for (const line of lines) {
    line.classList.add("whole");
    const [column, card] = [line.closest(".story"), line.closest(".card")];
    const fits = column.scrollHeight <= column.clientHeight && card.getBoundingClientRect().bottom + scrollY <= bottom;
    line.classList.toggle("whole", fits);
  }
}

// The picture takes its room first. The frame is painted only after this callback.
addEventListener("resize", () => requestAnimationFrame(fitEarlier));

/** Let a click on an element do what the button "Play" does. Words of the glossary keep their own click. */
function playOnClick(node, play) {
  node.classList.add("playable");
  node.onclick = (event) => event.target.closest(".word, .meaning") || onFirstTap(play)(event);
  return node;
}

/** Return the line that repeats an answer, as answer_line in decision_text.py does. Before the verdict, `isRight` is undefined. */
function answerLine(words, isRight) {
  const line = `You answered \u201c${words}\u201d.`;
  return isRight === undefined ? element("p.given", line) : verdictLine(`${isRight ? TICK : CROSS} ${line}`, isRight);
}

const verdictLine = (line, isRight) => element(isRight ? "p.judged.good" : "p.judged.broken", line);
const codeVerdict = (isRight) => verdictLine(isRight ? `${TICK} Correct.` : `${CROSS} Not correct.`, isRight);
const proofLines = (lines) => (lines.length ? element("div.proof", ...lines.map(prose)) : "");
