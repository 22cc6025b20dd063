// Shows one step of a lesson. Each part is a passage: a narration, and then a question or a playback, except for the last part.
// A narration or a result is unfolded only beside its own picture.
// The order of the screens and their words are those of the window. tests/browsers/test_both_players.py compares them.
const WATCH = "Watch what happens";

/** Return the choices in an order that depends on the student, as order_name in answers.py does. */
function orderedChoices({ choices, orders }, student) {
  if (!orders) return choices;
  const sum = new TextEncoder().encode(HandIn.studentKey(data.handIn, student.id)).reduce((a, b) => a + b, 0);
  return orders[sum % orders.length].map((value) => choices.find((choice) => choice.value === value));
}

const containsChoice = (question, answer, value) => (question.kind === "several" && value ? Boolean(answer & value) : answer === value);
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

/** Return an answer as its verdict repeats it. */
function givenWords(question, answer) {
  const words = question.kind === "decide" ? question.choices.find(({ value }) => value === answer).text : answerWords(question, answer);
  return words.replace(/\.+$/, "");
}

const leadButton = (text, run) => element("p", button("button.primary.lead", onFirstTap(run), text));

const narrationOf = (at) => 2 * at;
const resultOf = (at) => 2 * at + 1;

class StepView {
  /** `links` has the functions `back`, `later` and `next`, and the `nextText`. The first two can be missing. */
  constructor(step, earlierProof, student, store, links) {
    Object.assign(this, { parts: step.parts, step, earlierProof, student, store, links });
    /** The `marks` that are not confirmed, and the parts whose consequence the student has `watched`. */
    Object.assign(this, { marks: new Map(), watched: new Set() });
    /** How many texts the student has reached. Each part has two: its narration, and then its result. */
    this.reached = 0;
    this.sentence = element("p.sentence");
    this.sentence.setAttribute("aria-live", "polite");
    const isCase = Boolean(this.parts[0].question?.moves);
    // A case keeps its picture in view above its list, so it has no room to stack.
    this.stage = new PictureStage(element("section.card.stage"), !isCase);
    this.textCard = Object.assign(element("div.story"), { tabIndex: 0 });
    this.main = Object.assign(element("button.primary"), { id: "go" });
    this.later = button("button.later", links.later, "Answer later");
    const back = Object.assign(button("button", links.back, "Back"), { disabled: !links.back });
    const lesson = element("section.card.lesson", this.textCard, this.sentence, element("div.row", back, this.later, this.main));
    $("main").replaceChildren(...(this.parts[0].rest || isCase || this.parts[0].fix ? [this.stage.node, lesson] : [lesson]));
    const answered = this.parts.findLastIndex((part) => this.answerTo(part) !== undefined);
    if (isCase) this.showCase();
    else if (this.parts[0].fix) this.showFix();
    else if (answered < 0) this.open(0);
    else this.play(answered, false);
  }

  /** A case is the only work of its step. Only its first accusation is stored. */
  showCase() {
    const { student, store, links } = this;
    const [{ question, texts: before }, ...later] = this.parts;
    const show = (column, isSolved) => {
      this.textCard.replaceChildren(element("h2", this.step.title), column, proofLines([...this.earlierProof, ...(isSolved ? this.step.proof : [])]));
      this.later.hidden = !links.later || isSolved;
      this.offer(links.nextText, isSolved && links.next);
    };
    const onAccusation = (value) => store.answer(student, question.key, value);
    const page = { before, after: later.flatMap((part) => part.texts), show, onAccusation };
    new CaseView(this.stage, question, store.caseProgress(student, question.key), page).show();
  }

  /** A {fix} gives no points, so the student can always go on. */
  showFix() {
    const [{ fix, texts: before }, ...later] = this.parts;
    const show = (column, hasHeld) => {
      this.showColumn(column, "", proofLines([...this.earlierProof, ...(hasHeld ? this.step.proof : [])]));
      this.offer(this.links.nextText, this.links.next);
    };
    new FixView(this.stage, fix, { before, after: later.flatMap((part) => part.texts), show }).show();
  }

  answerTo({ question }) {
    return question && this.student.answers[question.key];
  }

  choiceIn(part) {
    return part.question?.choices.find((choice) => choice.value === this.answerTo(part));
  }

  /** Return the story of the student's wrong decision, unless a test shows Raft's answer first. */
  ownStory(part) {
    return part.question.playsAtOnce && this.choiceIn(part)?.consequence;
  }

  /** Give the main button a text and a function. If the focus is lost, move it to what the student needs next. */
  offer(text, run) {
    const hadFocus = [document.body, this.main].includes(document.activeElement);
    Object.assign(this.main, { textContent: text, disabled: !run, onclick: onFirstTap(run) });
    const needed = $("main").querySelector(".picture:has(.target), .question .choices, .lead") ?? this.main;
    if (hadFocus) needed.focus({ preventScroll: true });
  }

  /** Offer to play. A student who tries to do a task taps its words or the picture, so these play it, too. */
  offerPlay(play) {
    this.offer("Play", play);
    for (const node of $("main").querySelectorAll("div.work, .picture")) playOnClick(node, play);
  }

  /** Return the reached texts that have words. */
  get texts() {
    const texts = this.parts.flatMap((part, at) => {
      const isWrong = part.question && !part.question.right.includes(this.answerTo(part));
      return [
        { at, id: narrationOf(at), sign: NARRATION, line: part.line, isLasting: part.isLasting, picture: part.closes ? this.parts[at - 1].playback.at(-1) : part.rest, stays: part.hasSliders },
        { at, id: resultOf(at), sign: isWrong ? CROSS : TICK, line: part.question?.text ?? part.workLine, picture: part.playback.at(-1) },
      ];
    });
    return texts.slice(0, this.reached).filter(({ line }) => line);
  }

  get isFinished() {
    return this.reached > narrationOf(this.parts.length - 1);
  }

  /** Show the texts with the ids `unfolded`, and fold the others. The elements `below` follow them. */
  tell(unfolded, below = []) {
    const { texts } = this;
    const open = texts.filter(({ id, stays }) => stays || unfolded.includes(id));
    const sections = open.map(({ at, id }) => (id === resultOf(at) ? this.result(at) : element("div.narration", ...this.parts[at].texts.map(prose))));
    const lines = foldedLines(texts.filter((text) => !open.includes(text)), (text) => this.reopen(text));
    const proof = proofLines([...this.earlierProof, ...(this.isFinished ? this.step.proof : [])]);
    const passage = element("div", ...sections, ...below);
    this.showColumn(passage, lines, proof);
    bringIntoView(passage.querySelector(".verdict"), passage.querySelector(".question, div.work"), passage, this.main);
  }

  showColumn(passage, lines = "", proof = "") {
    this.textCard.replaceChildren(element("h2", this.step.title), lines, passage, proof);
    const first = passage.querySelector(".verdict") ?? passage;
    this.textCard.scrollTop = Math.min(first.offsetTop, passage.offsetTop + passage.offsetHeight - this.textCard.clientHeight);
    this.later.hidden = true;
    this.say({});
  }

  /** Show the one sentence about a picture. */
  say({ caption = "", isHarm = false }) {
    this.sentence.textContent = caption;
    this.sentence.classList.toggle("broken", isHarm);
  }

  /** Show a folded text with its picture. `resume` shows the student's own place again. */
  reopen({ id, picture }) {
    this.stage.stop();
    if (picture) this.stage.show(picture);
    this.tell([id], [this.openWork()]);
    this.offer("Return", this.resume);
  }

  /** Return the words of the question or the tasks whose result the student has not reached. */
  openWork() {
    const at = Math.floor(this.reached / 2);
    if (this.reached !== resultOf(at)) return null;
    const part = this.parts[at];
    const answer = this.answerTo(part);
    if (!part.question) return element("div.work", ...part.work.map(prose));
    if (answer === undefined) return element("p.work", part.question.text);
    return element("div", element("p.answered", part.question.text), answerLine(givenWords(part.question, answer)));
  }

  /** Show the part `at` beside its own picture, below the texts with the ids `kept`. */
  open(at, kept = []) {
    const part = this.parts[at];
    if (this.answerTo(part) !== undefined) return this.play(at, false);
    this.resume = () => this.open(at, kept);
    this.stage.stop();
    if (part.rest && !part.question) this.stage.show(part.rest);
    this.narrate(at, kept);
  }

  narrate(at, kept) {
    const unfolded = [...kept, narrationOf(at)];
    this.reached = narrationOf(at) + 1;
    if (this.parts[at].question) return this.ask(at, unfolded);
    this.tell(unfolded, [this.openWork()]);
    this.say(this.parts[at].rest ?? {});
    if (this.isFinished) this.offer(this.links.nextText, this.links.next);
    else this.offerPlay(() => this.play(at, true));
  }

  /** Let the student mark an answer, and then confirm it. The picture takes the marks if it shows all choices. */
  ask(at, unfolded) {
    const { question, rest } = this.parts[at];
    const { choices, kind, none = null } = question;
    const buttons = [];
    let marked;
    const give = () => {
      this.store.answer(this.student, question.key, marked);
      if (this.ownStory(this.parts[at])) this.playOwnStory(at, () => this.play(at, false));
      else this.play(at, true);
    };
    const confirm = button("button.primary.confirm", onFirstTap(give));
    const isDrawn = ({ value }) => value === none || rest?.targets.some((target) => target.value === value);
    const isOnPicture = Boolean(question.instruction) && choices.every(isDrawn);
    const mark = (answer) => {
      marked = answer;
      this.marks.set(at, answer);
      for (const choice of buttons) {
        const isReached = { from: +choice.value > marked, "up to": +choice.value < marked }[question.reach];
        choice.setAttribute("aria-pressed", containsChoice(question, marked, +choice.value));
        choice.classList.toggle("reached", Boolean(marked !== null && marked !== none && +choice.value !== none && isReached));
      }
      Object.assign(confirm, { textContent: marked === null ? "Answer" : `Answer: ${answerWords(question, marked)}`, disabled: marked === null });
    };
    const buttonOf = (name, { value, text }, label = text) => {
      const toggled = () => {
        if (value === none) return none;
        if (kind === "several") return marked ^ value || null;
        return isOnPicture && marked === value ? null : value;
      };
      const choice = Object.assign(button(name, () => mark(toggled()), label), { value });
      choice.setAttribute("aria-label", text);
      buttons.push(choice);
      return choice;
    };
    const rows = isOnPicture ? [] : orderedChoices(question, this.student).map((choice) => buttonOf(question.isCode ? "button.code" : "button", choice));
    if (none !== null && !rows.some((row) => +row.value === none)) {
      const words = answerWords(question, none);
      rows.push(buttonOf("button", { value: none, text: words[0].toUpperCase() + words.slice(1) }));
    }
    if (kind === "number") {
      const field = Object.assign(element("input"), { inputMode: "numeric", value: this.marks.get(at) ?? "" });
      const fault = Object.assign(element("p.broken"), { role: "alert" });
      field.oninput = () => {
        const isNumber = /^\s*(\d{1,6}|1000000)\s*$/.test(field.value);
        fault.textContent = isNumber || !field.value.trim() ? "" : "Enter a whole number from 0 to 1,000,000.";
        mark(isNumber ? +field.value : null);
      };
      field.addEventListener("keydown", (event) => event.key === "Enter" && confirm.click());
      rows.push(element("label", "Your answer as a number", field), fault);
    }
    const card = element(
      "div.question",
      kind === "decide" && element("p.you", question.you),
      question.premises && element("p", question.premises),
      element("p.asked", element("b", question.text)),
      isOnPicture && element("p.muted", question.instruction),
      rows.length > 0 && Object.assign(element("div.choices", ...rows), { tabIndex: -1 }),
      element("p.confirming", confirm),
      kind === "decide" && element("details", element("summary", "Describe the picture in words"), question.facts),
    );
    const targetOf = (value) => buttonOf("button.target", choices.find((choice) => choice.value === value), "");
    if (rest) this.stage.show(rest, null, isOnPicture && targetOf);
    this.tell(unfolded, [card]);
    this.later.hidden = !this.links.later;
    mark(this.marks.get(at) ?? null);
    this.offer(this.links.nextText, null);
  }

  /** Play what follows the part `at` from the picture `first` on, or show only the end of it. */
  play(at, isWatched, first = 1) {
    const [part, next] = this.parts.slice(at);
    if (!part.playback.length) return this.open(at + 1, this.keptResult(at));
    this.reached = narrationOf(at) + 1;
    const rests = part.question || next.closes || next.sharesMoment;
    const playback = { pictures: [part.rest, ...part.playback], title: "Picture", sequel: !rests && (() => this.open(at + 1)) };
    playback.onPicture = (index, plays) => {
      this.resume = () => this.stage.showPlayback(playback, index);
      if (rests && index === part.playback.length) return this.arrive(at);
      this.follow(at, index, plays);
      const toggle = () => this.stage.showPlayback(playback, index, !plays);
      if (plays) this.offer("Pause", toggle);
      else this.offerPlay(toggle);
    };
    this.stage.showPlayback(playback, isWatched ? first : part.playback.length, isWatched && !stillness.matches);
  }

  /** Let the column follow a picture on the way to the result of the part `at`. */
  follow(at, index, plays) {
    this.tell(index || plays ? [] : [narrationOf(at)], [this.openWork()]);
    const { isPlay, workLine, playback } = this.parts[at];
    // A {play} has the author's own sentence.
    if (index && !(isPlay && workLine)) this.say(playback[index - 1]);
    bringIntoView(this.sentence, this.stage.node);
  }

  /** Return the result that stays above the next part: an explanation, or the only words for the picture. */
  keptResult(at) {
    const [part, next] = this.parts.slice(at);
    const isContext = next.closes || (part.isPlay && !next.isPlay);
    return part.question || (isContext && !next.line) ? [resultOf(at)] : [];
  }

  /** Show the result of the part `at`. If the next part needs another picture, it waits for a click. */
  arrive(at) {
    const [part, next] = this.parts.slice(at);
    const needsPicture = !next.closes && next.rest && (next.question || next.line);
    const hidesResult = !next.sharesMoment || next.question?.kind === "decide";
    if (part.question && needsPicture && hidesResult) {
      this.reached = resultOf(at) + 1;
      this.tell([resultOf(at)]);
      this.offer("Continue", () => this.open(at + 1));
    } else if (next.question || needsPicture) this.open(at + 1, this.keptResult(at));
    else this.narrate(at + 1, this.keptResult(at));
  }

  watchAgain(at) {
    const { rest, playback } = this.parts[at];
    const onPicture = (index, plays) => {
      if (index < playback.length) this.follow(at, index, plays);
      else this.tell([resultOf(at)], [this.openWork()]);
      this.offer("Return", this.resume);
    };
    if (this.reached <= resultOf(at + 1)) this.play(at, true, 0);
    else this.stage.showPlayback({ pictures: [rest, ...playback], title: "Picture", onPicture }, 0, !stillness.matches);
  }

  playOwnStory(at, goOn) {
    const part = this.parts[at];
    const lead = (column, label, run) => {
      this.showColumn(element("div", column, leadButton(label, run)));
      this.textCard.scrollTop = this.textCard.scrollHeight;
      this.offer(this.links.nextText, null);
    };
    const story = this.ownStory(part);
    const endsOnPicture = Boolean(story.words.verdict);
    playWrongDecision(this.stage, story, { question: part.question.text, lead, goOn, endsOnPicture });
  }

  /** Lead through what another answer to the part `at` causes: a decision's `consequence`, or a `belief`. */
  review(at, caused) {
    const { playback, hasPremise, text: belief } = caused;
    const part = this.parts[at];
    const goOn = this.reached === resultOf(at) + 1 && (() => this.open(at + 1));
    const lead = (text, run) => {
      // The explanation is about Raft's own run, so it waits.
      const verdict = element("div.verdict", element("p.answered", part.question.text), this.judged(part), belief && element("p", belief));
      this.showColumn(element("div", verdict, leadButton(text, run)));
      if (goOn) this.offer("Continue", goOn);
      else this.offer(this.links.nextText, this.isFinished && this.links.next);
    };
    const compare = () => {
      this.stage.showEndings(caused);
      lead(belief ? "Continue" : "Continue with Raft's answer", goOn && !belief ? goOn : this.resume);
    };
    this.watched.add(at);
    const title = belief ? "With this bug: picture" : "With this answer: picture";
    const story = { pictures: playback, title, sequel: compare };
    story.onPicture = (index, plays) => {
      if (hasPremise && !index && !plays) lead(WATCH, () => this.stage.showPlayback(story, 1, !stillness.matches));
      else lead("Skip to the end", compare);
      this.say(playback[index]);
      bringIntoView(hasPremise && !index && this.textCard.querySelector(".lead"), this.sentence, this.stage.node);
    };
    this.stage.showPlayback(story, 0, !hasPremise && !stillness.matches);
  }

  /** Return the finished tasks of the part `at`, or its question with the verdict and the explanation. */
  result(at) {
    const part = this.parts[at];
    const { question } = part;
    if (!question) return element("p.work.done", `${TICK} ${part.workLine}`);
    const explanation = question.kind === "decide" ? this.decisionReasons(part) : this.predictionReasons(part);
    const verdict = element("div.verdict", element("p.answered", question.text), this.judged(part), this.differences(part), element("div.explanation", ...explanation));
    verdict.setAttribute("role", "status");
    return element("div", verdict, ...this.resultButtons(at));
  }

  judged(part) {
    const { question } = part;
    const answer = this.answerTo(part);
    const isRight = question.right.length ? question.right.includes(answer) : undefined;
    if (question.kind === "decide") {
      const { verdict } = this.choiceIn(part);
      if (this.ownStory(part)) return mistakeLine(verdict, this.ownStory(part));
      const hasOnlySameEffect = question.right.indexOf(answer) > 0;
      return hasOnlySameEffect ? element("p.judged", verdict) : verdictLine(verdict, isRight);
    }
    return question.isCode ? codeVerdict(isRight) : answerLine(givenWords(question, answer), isRight);
  }

  decisionReasons(part) {
    const { right, because } = part.question;
    const words = this.ownStory(part)?.words?.resumed ?? "The picture shows Raft's answer, not yours.";
    const note = !right.includes(this.answerTo(part)) && element("p", words);
    return [note, element("p.reason", this.choiceIn(part).reason), prose(because)];
  }

  predictionReasons(part) {
    const { kind, right, rightWords, isCode, because } = part.question;
    if (!right.length) return [element("p", "In this run, none of the answers is correct.")];
    const why = kind === "choose" && this.choiceIn(part)?.why;
    const correct = isCode ? "The correct answer has a check mark." : withFullStop(`Correct answer: ${rightWords}`);
    return [why && prose(why), this.answerTo(part) !== right[0] && element("p", correct), prose(because)];
  }

  /** Return what the verdict's line cannot say: the wrong and the missed marks, or the chosen and the correct code. */
  differences(part) {
    const { question } = part;
    const [answer, right] = [this.answerTo(part), question.right[0]];
    if (question.isCode) {
      const marks = orderedChoices(question, this.student).filter(({ value }) => value === answer || value === right);
      const markOf = ({ value, text }) => element(value === right ? "button.code.right" : "button.code.wrong", text, value === answer && " \u00b7 your answer");
      return element("div.choices", ...marks.map((choice) => Object.assign(markOf(choice), { disabled: true })));
    }
    if (question.kind !== "several" || right === undefined || answer === right) return null;
    const faults = Object.entries({ Wrong: answer & ~right, Missed: right & ~answer }).filter(([, marks]) => marks);
    return element("p", faults.map(([word, marks]) => `${word}: ${answerWords(question, marks)}.`).join(" "));
  }

  /** Return the buttons that play something about the answer to the part `at`. */
  resultButtons(at) {
    const part = this.parts[at];
    const { question } = part;
    const { belief, consequence } = this.choiceIn(part) ?? {};
    const other = belief ?? consequence;
    if (this.ownStory(part)) return [element("div.links", button("button.belief", () => this.playOwnStory(at, this.resume), "Play my answer again"))];
    if (consequence && !this.watched.has(at)) return [leadButton(WATCH, () => this.review(at, other))];
    // Raft's ending could answer an open question.
    const isAsking = this.parts.slice(at + 1, Math.floor(this.reached / 2) + 1).some((later) => later.question && this.answerTo(later) === undefined);
    const tempting = !other && !isAsking && question.choices.find(({ value }) => value === question.tempting);
    const links = [
      other && part.rest && button("button.belief", () => this.review(at, other), WATCH),
      question.hasStop && part.rest && button("button", () => this.watchAgain(at), "Watch again"),
      tempting && button("button", () => this.review(at, tempting.consequence), "What if I hadn't?"),
    ];
    return [belief && element("p", belief.text), element("div.links", ...links)];
  }
}
