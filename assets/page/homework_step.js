// Shows one step of a lesson. Each of its parts has texts, and then a question or a playback, except for the last part.
// The order of the screens and their words are those of the window. tests/browsers/test_both_players.py compares them.
const WATCH = "Watch what this causes";

/** Return the choices in an order that depends on the student, as order_name in answers.py does. */
function orderedChoices({ choices, orders }, student) {
  if (!orders) return choices;
  const sum = new TextEncoder().encode(HandIn.studentKey(data.handIn, student.id)).reduce((a, b) => a + b, 0);
  return orders[sum % orders.length].map((value) => choices.find((choice) => choice.value === value));
}

const containsChoice = (question, answer, value) => (question.kind === "several" ? Boolean(answer & value) : answer === value);
const listed = (words) => [words.slice(0, -1).join(", "), words.at(-1)].filter(Boolean).join(" and ");

/** Return an answer in a few words, such as "entries 4 and 5 of S2", as marked_words in pointing.py does. */
function answerWords(question, answer) {
  if (question.kind === "number") return `${answer}`;
  if (question.isCode) return "the marked code";
  const groups = [];
  for (const choice of question.choices.filter(({ value }) => containsChoice(question, answer, value))) {
    if (choice.log && choice.log === groups.at(-1)?.[0].log) groups.at(-1).push(choice);
    else groups.push([choice]);
  }
  const entries = (group) => `${group.length > 1 ? "entries" : "entry"} ${listed(group.map(({ index }) => index))} of ${group[0].log}`;
  return listed(groups.map((group) => (group[0].log ? entries(group) : (group[0].words ?? group[0].text)))) || "none";
}

/** The second tap of a double tap must not press the button that has taken the place of the first one. */
const onFirstTap = (run) => (event) => event.detail !== 2 && run();
const leadButton = (text, run) => element("p", button("button.primary.lead", onFirstTap(run), text));

class StepView {
  /** `links` has the functions `back`, `later` and `next`, and the `nextText`. The first two can be missing. */
  constructor(step, student, store, links) {
    Object.assign(this, { parts: step.parts, heading: step.title, student, store, links });
    this.stage = new HomeworkStage();
    this.story = Object.assign(element("div.story"), { tabIndex: 0 });
    this.main = Object.assign(element("button.primary"), { id: "go" });
    this.later = button("button.later", links.later, "Answer later");
    const back = Object.assign(button("button", links.back, "Back"), { disabled: !links.back });
    const lesson = element("section.card.lesson", this.story, element("div.row", back, this.later, this.main));
    $("main").replaceChildren(...(this.parts[0].rest ? [this.stage.node, lesson] : [lesson]));
    const answered = this.parts.findLastIndex((part) => this.answerTo(part) !== undefined);
    if (answered < 0) this.open(0);
    else this.play(answered, false);
  }

  answerTo({ question }) {
    return question && this.student.answers[question.key];
  }

  choiceIn(part) {
    return part.question?.choices.find((choice) => choice.value === this.answerTo(part));
  }

  /** Give the main button a text and a function. If the focus is lost, move it to what the student needs next. */
  offer(text, run) {
    const hadFocus = [document.body, this.main].includes(document.activeElement);
    Object.assign(this.main, { textContent: text, disabled: !run, onclick: onFirstTap(run) });
    const needed = $("main").querySelector(".picture:has(.target), .question .choices, .lead") ?? this.main;
    if (hadFocus) needed.focus({ preventScroll: true });
  }

  /** Let the main button leave the step if no question and no playback follows the part `at`. */
  offerNext(at) {
    this.offer(this.links.nextText, at >= this.parts.length - 2 && this.links.next);
  }

  /** Show the story up to the texts of the part `at`, and then the elements of `current`. */
  tell(at, ...current) {
    const sections = this.parts.slice(0, at + 1).map((part, index) => element("div", ...part.texts.map(prose), ...(index < at ? [this.result(index)] : current)));
    this.story.replaceChildren(element("h2", this.heading), ...sections);
    const news = sections[at].querySelector(".verdict") ?? sections[at - 1]?.querySelector(".verdict");
    news?.setAttribute("role", "status");
    this.story.scrollTop = (news ?? sections[at].querySelector(".question") ?? (at ? sections[at] : null))?.offsetTop ?? 0;
    this.later.hidden = true;
  }

  open(at, keepsPicture = false) {
    const part = this.parts[at];
    this.at = at;
    if (this.answerTo(part) !== undefined) return this.play(at, false);
    if (part.question) return this.ask(at);
    if (part.rest && !keepsPicture) this.stage.show(part.rest);
    this.tell(at);
    if (at === this.parts.length - 1) this.offerNext(at);
    else this.offer("Play", () => this.play(at, true));
  }

  /** Let the student mark an answer, and then confirm it. The picture takes the marks if it shows all choices. */
  ask(at) {
    const { question, rest } = this.parts[at];
    const { choices, kind, unmarked = null } = question;
    const buttons = [];
    let marked;
    const give = () => {
      this.store.answer(this.student, question.key, marked);
      this.play(at, true);
    };
    const confirm = button("button.primary.confirm", onFirstTap(give));
    const isDrawn = ({ value }) => value === unmarked || rest?.targets.some((target) => target.value === value);
    const isOnPicture = Boolean(question.instruction) && choices.every(isDrawn);
    const mark = (answer) => {
      marked = answer;
      for (const choice of buttons) {
        const isReached = { from: +choice.value > marked, "up to": +choice.value < marked }[question.reach];
        choice.setAttribute("aria-pressed", containsChoice(question, marked, +choice.value));
        choice.classList.toggle("reached", Boolean(marked !== unmarked && isReached));
      }
      Object.assign(confirm, { textContent: marked === null ? "Answer" : `Answer: ${answerWords(question, marked)}`, disabled: marked === null });
    };
    const buttonOf = (name, { value, text }, label = text) => {
      const toggled = () => (isOnPicture && marked === value ? unmarked : value);
      const choice = Object.assign(button(name, () => mark(kind === "several" ? marked ^ value : toggled()), label), { value });
      choice.setAttribute("aria-label", text);
      buttons.push(choice);
      return choice;
    };
    const rows = isOnPicture ? [] : orderedChoices(question, this.student).map((choice) => buttonOf(question.isCode ? "button.code" : "button", choice));
    if (kind === "number") {
      const field = Object.assign(element("input"), { inputMode: "numeric", placeholder: "0" });
      field.oninput = () => mark(/^\s*(\d{0,6}|1000000)\s*$/.test(field.value) ? +field.value : null);
      field.addEventListener("keydown", (event) => event.key === "Enter" && confirm.click());
      rows.push(element("label", "Your answer as a number", field));
    }
    const card = element(
      "div.question",
      kind === "decide" && element("p.you", question.you),
      question.premises && element("p", question.premises),
      element("p.asked", element("b", question.text)),
      isOnPicture ? element("p.muted", question.instruction) : Object.assign(element("div.choices", ...rows), { tabIndex: -1 }),
      element("p.confirming", confirm),
      kind === "decide" && element("details", element("summary", "Describe the picture in words"), question.facts),
    );
    const targetOf = (value) => buttonOf("button.target", choices.find((choice) => choice.value === value), "");
    if (rest) this.stage.show(rest, null, isOnPicture && targetOf);
    this.tell(at, card);
    this.later.hidden = !this.links.later;
    mark(unmarked);
    this.offer(this.links.nextText, null);
  }

  /** Play what follows the part `at`, or show only the end of it. Then go on with the next part. */
  play(at, isWatched) {
    const [part, next] = this.parts.slice(at);
    const { question } = part;
    const consequence = this.choiceIn(part)?.consequence;
    this.at = at;
    if (consequence) return this.review(at, consequence);
    if (!part.playback.length) return this.open(at + 1);
    const waits = next.question?.kind === "decide" && (question?.kind === "decide" || question?.hasStop);
    const goOn = () => {
      playback.onControl = null;
      if (!waits) return this.open(at + 1, !playback.sequel);
      this.tell(at, this.result(at), leadButton("Show the next decision", () => this.open(at + 1)));
      this.offerNext(at);
    };
    const staysAtEnd = waits || at === this.parts.length - 2;
    const pictures = [part.rest, ...part.playback];
    // The last picture stays beside the closing text, so it has a caption only if that text needs one.
    if (staysAtEnd && !waits && !next.rest.caption) pictures.push({ ...pictures.pop(), caption: "", isHarm: false });
    const playback = { pictures, title: "Picture", [staysAtEnd ? "onEnd" : "sequel"]: goOn };
    if (!isWatched) return this.stage.showPlayback(playback, part.playback.length + !staysAtEnd);
    if (question?.kind === "decide" && staysAtEnd) goOn();
    else {
      this.tell(at, question && element("div", element("p", element("b", question.text)), element("p", "Watch the simulation. The correct answer will appear here.")));
      playback.onControl = (text, run) => this.offer(text, run);
    }
    this.stage.showPlayback(playback, 1, !stillness.matches);
    this.stage.node.scrollIntoView({ block: "nearest" });
  }

  /** Lead through what another answer to the part `at` causes: a decision's `consequence`, or a `belief`. */
  review(at, { playback, endings, text: isBelief }) {
    const lead = (text, run) => {
      this.tell(at, this.result(at, true), leadButton(text, run));
      this.offerNext(at);
    };
    const compare = () => {
      this.stage.showEndings(endings);
      lead(isBelief ? "Continue" : "Continue with Raft's answer", () => this.open(Math.max(this.at, at + 1)));
    };
    const watch = () => {
      lead("Skip to both endings", compare);
      this.stage.showPlayback({ pictures: playback, title: isBelief ? "With this bug, picture" : "With this answer, picture", sequel: compare }, 0, !stillness.matches);
    };
    if (isBelief) return watch();
    this.stage.show(playback[0]);
    lead(WATCH, watch);
  }

  /** Return the answered question of the part `at` with its explanation. During a review, it has no buttons. */
  result(at, isReviewed = false) {
    const part = this.parts[at];
    const answer = this.answerTo(part);
    if (answer === undefined) return null;
    const isDecision = part.question.kind === "decide";
    const verdict = isDecision ? this.decisionVerdict(part, answer, isReviewed) : this.predictionVerdict(part, answer);
    const links = isReviewed ? [] : this.resultButtons(at);
    return element("div", element("p", element("b", part.question.text)), element("div.verdict", ...verdict, element("div.buttons", ...links)));
  }

  /** The author's explanation waits for the end of a review, because it tells what the review shows. */
  decisionVerdict(part, answer, isReviewed) {
    const { verdict, text } = this.choiceIn(part);
    const isRight = part.question.right.includes(answer);
    const same = isRight && answer !== part.question.right[0] && element("p", "Your answer has the same effect.");
    const title = element(isRight ? "p.judged.good" : "p.judged.broken", element("b", `${isRight ? "\u2713" : "\u2717"} ${verdict}`));
    return [title, element("p", `You answered \u201c${text}\u201d.`), element("p.reason", part.question.reason), same, !isReviewed && prose(part.question.because)];
  }

  predictionVerdict(part, answer) {
    const { question } = part;
    const [right] = question.right;
    const { why, belief } = (question.kind === "choose" && this.choiceIn(part)) || {};
    const judged = () => {
      if (right === undefined) return element("p.judged", "None of the answers is correct in this run.");
      return answer === right ? element("p.judged.good", element("b", "\u2713 Correct.")) : element("p.judged.broken", element("b", `Correct answer: ${question.rightWords}.`));
    };
    return [this.givenAnswer(question, answer), why && prose(why), judged(), right !== undefined && prose(question.because), belief && element("p", belief.text)];
  }

  /** Name the student's marks in words, or show the list with the student's answer and the correct one. */
  givenAnswer(question, answer) {
    const [right] = question.right;
    if (question.instruction) {
      const faults = question.kind === "several" && right !== undefined ? { Wrong: answer & ~right, Missed: right & ~answer } : {};
      const lines = [["Your answer", answer], ...Object.entries(faults).filter(([, marks]) => marks)];
      return element("p", lines.map(([word, marks]) => `${word}: ${answerWords(question, marks)}.`).join(" "));
    }
    const numbers = [...new Set([answer, ...question.right])].map((value) => ({ value, text: `${value}` }));
    const offered = question.kind === "number" ? numbers : orderedChoices(question, this.student);
    const marks = offered.filter(({ value }) => value === answer || value === right);
    const markOf = ({ value, text }) => element(value === right ? "button.right" : "button.wrong", text, value === answer && " \u00b7 your answer");
    return element("div.choices", ...marks.map((choice) => Object.assign(markOf(choice), { disabled: true })));
  }

  /** Return the buttons that play something about the answer to the part `at`. */
  resultButtons(at) {
    const part = this.parts[at];
    const { question } = part;
    const { belief, consequence } = this.choiceIn(part) ?? {};
    const other = belief ?? consequence;
    // Raft's ending could answer an open question.
    const isAsking = this.parts.slice(at + 1, Math.max(this.at, at + 1) + 1).some((later) => later.question && this.answerTo(later) === undefined);
    const tempting = !other && !isAsking && question.choices.find(({ value }) => value === question.tempting);
    const again = () => this.stage.showPlayback({ pictures: [part.rest, ...part.playback], title: "Picture", sequel: () => this.open(this.at) }, 0, true);
    return [
      question.hasStop && button("button", again, "Watch again"),
      other && part.rest && button("button.belief", () => this.review(at, other), WATCH),
      tempting && button("button", () => this.review(at, tempting.consequence), "What if I had not?"),
    ];
  }
}
