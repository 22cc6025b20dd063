// Shows a case: students examine its moves, and accuse a move and a rule until they find the right pair.
// raftviz/ui/teaching/export/case_pictures.py prepares the pictures and the words.
const UNDER_RAFT = "The same moves under Raft";

addEventListener("keydown", (event) => {
  const change = { ArrowUp: -1, ArrowLeft: -1, ArrowDown: 1, ArrowRight: 1 }[event.key];
  const list = document.querySelector(".moves");
  if (!change || !list || event.target.closest("select, dialog, .messages ul") || event.ctrlKey || event.altKey || event.metaKey) return;
  event.preventDefault();
  const moves = [...list.querySelectorAll("button")];
  const next = moves[moves.findIndex((move) => move.matches("[aria-current=true]")) + change];
  next?.focus();
  next?.click();
});

class CaseView {
  /** `progress` has the values of the `tries`, and whether the student has asked for the solution. It outlives this view.
   * `page` has the trees of the texts `before` and `after` the case, and the function `show`, which fills the column.
   * If the case gives points, it also has the function `onAccusation`. */
  constructor(stage, question, progress, page) {
    Object.assign(this, { stage, question, progress, page, showsDiagram: false });
    this.solution = this.accusation(question.right[0]);
    this.at = this.isSolved ? this.solution.move : question.moves.length - 1;
    this.rule = element("select", new Option("Which rule was broken?", ""), ...question.rules.map((rule, at) => new Option(rule, at)));
    this.rule.setAttribute("aria-label", "The broken rule");
    this.rule.onchange = () => this.offerAccusation();
    this.accuse = button("button.accuse", onFirstTap(() => this.judge()));
    stage.node.classList.add("case-stage");
  }

  /** Return the indexes of a move and a rule, as `CaseQuestion.accusation` does. */
  accusation(value) {
    const { length } = this.question.rules;
    return { move: Math.floor(value / length), rule: value % length };
  }

  get value() {
    return this.at * this.question.rules.length + +this.rule.value;
  }

  get isSolved() {
    const { tries, isGivenUp } = this.progress;
    return Boolean(isGivenUp || tries.includes(this.question.right[0]) || (this.question.hasOneTry && tries.length));
  }

  /** Return the wrong accusations of a move. */
  mistakes(move) {
    return this.progress.tries.filter((value) => this.accusation(value).move === move && value !== this.question.right[0]);
  }

  /** Show the column and the selected move. If the student has just acted, lead to the verdict. */
  show(hasActed = false) {
    const { question, page, progress, isSolved } = this;
    this.buttons = question.moves.map(({ title }, at) => button("button", () => this.select(at), element("span.number", `${at + 1} `), element("span", title), this.mark(at)));
    this.remark = element("div.remark");
    const list = element("ol.moves", ...this.buttons.map((move) => element("li", move)));
    const verdict = Object.assign(isSolved ? element("div.verdict", ...this.explanation()) : this.remark, { tabIndex: -1 });
    this.remark.setAttribute("aria-live", "polite");
    const texts = element("div", ...(isSolved ? page.after : page.before).map(prose));
    const replay = button(progress.isReplayed ? "button" : "button.lead", onFirstTap(() => this.replay()), UNDER_RAFT);
    const giveUp = button("button.link.give-up", onFirstTap(() => this.giveUp()), "show the solution");
    const form = [progress.tries.length > 0 && element("p.muted", "Try again, or ", giveUp, "."), element("div.accusation", this.rule, this.accuse)];
    const head = isSolved ? [verdict, element("p", replay), texts] : [texts, element("p.asked", element("b", question.text))];
    page.show(element("div.case", ...head, element("div", list, element("div.accusing", this.remark, ...(isSolved ? [] : form)))), isSolved);
    this.select(this.at);
    if (!hasActed) return;
    if (!isSolved) this.buttons[this.at].scrollIntoView({ block: "nearest" });
    verdict.focus({ preventScroll: true });
    (isSolved ? verdict : verdict.parentNode).scrollIntoView({ block: "nearest" });
  }

  /** Return what the student has found out about a move. */
  mark(at) {
    const isAccused = this.mistakes(at).length > 0;
    if (at === this.solution.move) return (isAccused || this.isSolved) && element("b.broken", ` ${CROSS} illegal`);
    return isAccused && element("b.muted", ` ${TICK} legal`);
  }

  select(at) {
    const { stage, showsDiagram } = this;
    const move = this.question.moves[at];
    this.at = at;
    this.buttons.forEach((other, number) => Object.assign(other, { tabIndex: number === at ? 0 : -1 }).setAttribute("aria-current", number === at));
    const toggle = () => {
      this.showsDiagram = !showsDiagram;
      this.select(at);
    };
    const { switches } = this.question.replay;
    const other = Object.assign(button("button.link", toggle, showsDiagram ? switches.cards : switches.diagram), { name: "cards-or-diagram" });
    const lines = move.messages.map(([link, kind, fields, fate]) => element("li", element("b", `${link} `), element("span.muted", `${kind}: `), fields, fate && element("b", ` (${fate})`)));
    const list = Object.assign(element("ul", ...(lines.length ? lines : [element("li.muted", "No messages were sent.")])), { tabIndex: 0 });
    const scroll = stage.node.querySelector(".view")?.scrollLeft;
    stage.show(showsDiagram ? move.diagram : move.stage, element("div.messages", element("p", element("b", `Messages in move ${at + 1}`), other), list));
    this.scrollPicture(scroll);
    this.remark.replaceChildren(...this.remarkOn(at));
    this.offerAccusation();
  }

  /** A narrow screen has no room for the whole picture, so it shows the cards unless the student has scrolled. */
  scrollPicture(left) {
    const view = this.stage.node.querySelector(".view");
    view.scrollLeft = left ?? view.scrollWidth;
  }

  /** Return why a move was legal, or that it breaks another rule, if the student may know this. */
  remarkOn(at) {
    const { question, isSolved } = this;
    const [mistakes, why] = [this.mistakes(at), prose(question.moves[at].why)];
    if (at !== this.solution.move) return isSolved || mistakes.length ? [element("p.judged", `Move ${at + 1} was legal.`), why] : [];
    if (isSolved || !mistakes.length) return [];
    return [answerLine(question.rules[this.accusation(mistakes.at(-1)).rule], false), why];
  }

  offerAccusation() {
    const isSettled = this.mistakes(this.at).some((value) => value === this.value || this.at !== this.solution.move);
    Object.assign(this.accuse, { textContent: `Accuse move ${this.at + 1}`, disabled: !this.rule.value || isSettled });
  }

  judge() {
    this.progress.tries.push(this.value);
    this.page.onAccusation?.(this.value);
    this.rule.value = "";
    if (this.isSolved) this.at = this.solution.move;
    this.show(true);
  }

  giveUp() {
    this.progress.isGivenUp = true;
    this.at = this.solution.move;
    this.show(true);
  }

  explanation() {
    const { question, solution, progress } = this;
    const line = `Move ${solution.move + 1} broke this rule: ${question.rules[solution.rule]}.`;
    const isFound = progress.tries.includes(question.right[0]);
    const note = progress.tries[0] !== question.right[0] && this.page.onAccusation && element("p.muted", "Your first accusation was wrong, and only the first one counts.");
    return [isFound ? verdictLine(`${TICK} Correct. ${line}`, true) : element("p.judged", line), element("div.explanation", prose(question.because)), note];
  }

  /** Play the moves from the illegal one on with Raft's rules, and then show both endings. */
  replay() {
    const { stage, question } = this;
    const { playback, turn, turnTexts } = question.replay;
    const lead = (index, label, run) => {
      const difference = turn > 0 && index >= turn ? [element("p.answered", "The first difference"), ...turnTexts.map((text) => element("p", text))] : [];
      const main = button("button.lead", onFirstTap(run), label);
      const hadFocus = document.activeElement.matches("body, .case *");
      const sentence = index < playback.length && element("p", playback[index].caption);
      this.page.show(element("div.case", element("p.given", UNDER_RAFT), element("p", main), sentence, ...difference), true);
      if (hadFocus) main.focus({ preventScroll: true });
    };
    const compare = () => {
      stage.showEndings(question.replay, false);
      lead(playback.length, "Back to the case", () => this.show(true));
    };
    this.progress.isReplayed = true;
    const onPicture = (index) => {
      this.scrollPicture();
      lead(index, "Skip to both endings", compare);
    };
    stage.showPlayback({ pictures: playback, title: "Picture", sequel: compare, onPicture }, 0, !stillness.matches);
  }
}
