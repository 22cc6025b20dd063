// The screens of an assignment: the student's name, the list of items, and a step. hand_in.js writes the student's file.
(async () => {
  await unpackData();
  const store = new AnswerStore(() => ($("warning").hidden = false));
  /** The student's `id`, and the open `item` and `step`. Only a reload keeps the place: a new or restored tab may have another user. */
  let place = (performance.getEntriesByType("navigation")[0]?.type === "reload" && history.state) || {};
  let view = null;

  const counted = (number, noun) => `${number} ${noun}${number === 1 ? "" : "s"}`;
  const lessonOf = (item, student) => item.variants[HandIn.variant(data.handIn, item.id, student.id)];
  const questionsOf = (steps) => steps.flatMap((step) => step.parts.flatMap((part) => part.question ?? []));
  const openIn = (steps, student) => questionsOf(steps).filter((question) => student.answers[question.key] === undefined).length;
  const showCard = (...children) => $("main").replaceChildren(element("section.card", ...children));

  function go(next) {
    place = next;
    show();
    $("title").focus();
    rememberPlace();
  }

  function rememberPlace() {
    try {
      history.replaceState(place, "");
    } catch {
      // Some frames forbid this. After a reload, the student then chooses the name again.
    }
  }

  function show() {
    view?.stage.stop();
    applyTheme();
    const student = place.id && store.student(place.id);
    const item = student && data.items.find(({ id }) => id === place.item);
    $("home").hidden = !item;
    $("title").textContent = item ? item.title : data.title;
    if (item) showStep(item, student);
    else if (student) showList(student);
    else askForName();
  }

  /** Ask who works on the page, or let the student `corrected` change the name and the id. */
  function askForName(corrected) {
    const field = (id, value = "") => Object.assign(element("input"), { id, value, autocomplete: "off", spellcheck: false });
    const fields = [field("name", corrected?.name), field("student-id", corrected?.id)];
    const message = element("p.broken");
    message.setAttribute("role", "alert");
    const begin = () => {
      const [name, id] = fields.map(({ value }) => value.trim());
      let fault = HandIn.nameFault(name) || HandIn.idFault(id);
      const known = !fault && store.student(id);
      const isSame = (first, second) => HandIn.studentKey(data.handIn, first) === HandIn.studentKey(data.handIn, second);
      if (!fault && corrected && !isSame(corrected.name, name) && !isSame(corrected.id, id)) {
        fault = "you can only correct one of them at a time. If you're a different student, click Cancel and then \u201cChange student\u201d";
      }
      const isTaken = known && (corrected ? known.id !== corrected.id : !isSame(known.name, name));
      if (isTaken) fault = `${known.name} already has this ID. If that's you, enter that name`;
      message.textContent = fault && `Check your name and ID: ${fault}.`;
      if (fault) return;
      if (corrected) store.rename(store.student(corrected.id) ?? corrected, name, id);
      else if (!known) store.write({ name, id, answers: {} });
      go({ id });
    };
    for (const input of fields) input.addEventListener("keydown", (event) => event.key === "Enter" && !event.isComposing && begin());
    const others = corrected ? [] : store.students.map(({ name, id }) => button("button.student", () => go({ id }), `Continue as ${name} (${id})`));
    const note = corrected ? "If you change your ID, you may get different tests and practice rounds to answer." : "The questions you get depend on your ID, so make sure it's right.";
    showCard(
      element("h2", corrected ? "Correct your name or ID" : "Who are you?"),
      element("div.buttons", ...others),
      element("label", "Name", fields[0]),
      element("label", "Student ID", fields[1]),
      data.items.some((item) => item.variants.length > 1) && element("p", note),
      element("p.muted", "Your answers are saved in this browser and aren't sent anywhere. If you use a private tab, you'll lose them when you close it."),
      message,
      element("div.buttons", button("button.primary", begin, corrected ? "Save" : "Start"), corrected && button("button", show, "Cancel")),
    );
  }

  /** Return how many questions of an item are `open` and `wrong`, and the student's `points`. */
  function stateOf(item, student) {
    const questions = questionsOf(lessonOf(item, student).steps);
    const answered = questions.filter(({ key }) => student.answers[key] !== undefined);
    const right = answered.filter((question) => question.right.includes(student.answers[question.key])).length;
    return { open: questions.length - answered.length, wrong: answered.length - right, points: item.earned[right] };
  }

  function itemButton(item, student) {
    const { steps } = lessonOf(item, student);
    const { open, wrong, points } = stateOf(item, student);
    const firstOpen = steps.findIndex((step) => openIn([step], student));
    // The steps between the last answer and the next question prepare this question.
    const afterAnswers = steps.slice(0, firstOpen).findLastIndex((step) => questionsOf([step]).length) + 1;
    const step = item.isTest ? firstOpen : afterAnswers;
    const begin = () => go({ id: student.id, item: item.id, step: open ? step : 0, canPutOff: item.isTest && open > 0 });
    return button(
      "button.item",
      begin,
      element("b", item.listTitle),
      element(open ? "span" : "span.muted", open ? `${counted(open, item.noun)} left` : "\u2713 finished"),
      element("b", `${points} of ${item.points}`),
      wrong && element("span.muted.reason", `You got ${counted(wrong, "question")} wrong on the first try, and only that try counts.`),
    );
  }

  function summary(student) {
    const states = data.items.map((item) => stateOf(item, student));
    const total = (parts) => +parts.reduce((sum, { points }) => sum + points, 0).toFixed(2);
    const left = states.filter(({ open }) => open).length;
    const rest = left ? `You still need to finish ${counted(left, "item")}.` : "You've finished everything.";
    return element("p.summary", `You have ${total(states)} of ${counted(total(data.items), "point")}. ${rest}`);
  }

  function showList(student) {
    const open = openIn(data.items.flatMap((item) => lessonOf(item, student).steps), student);
    const status = element("p.status", "\u201cHand in\u201d saves a file for you to upload to your course site.");
    status.setAttribute("role", "status");
    const handIn = () => {
      const { name, id, answers } = store.student(student.id) ?? student;
      const file = HandIn.file(data.handIn, name, id, answers, store.hasOtherName(id));
      Delivery.offer(file, status);
      const rest = open ? ` The file is missing ${counted(open, "answer")}. If you answer more questions, hand it in again.` : "";
      status.append(rest);
    };
    showCard(
      element("h2", element("bdi", student.name), ` (${student.id})`),
      summary(student),
      ...data.items.map((item) => itemButton(item, student)),
      element("p.muted.rules", data.rules),
      element("p.file-rule", data.fileRule),
      status,
      element(
        "div.buttons",
        button(open ? "button.hand-in" : "button.hand-in.primary", handIn, "Hand in"),
        button("button.leave", () => go({}), "Change student"),
        button("button.correct", () => askForName(student), "Correct name or ID"),
      ),
    );
  }

  function showStep(item, student) {
    const { steps } = lessonOf(item, student);
    const at = Math.min(place.step, steps.length - 1);
    // In a test, the questions that were put off follow the last one.
    const others = [...steps.keys()].filter((other) => other !== at && (place.canPutOff ? openIn([steps[other]], student) : other > at));
    const following = others.find((other) => other > at) ?? others[0];
    const isLast = following === undefined;
    const next = () => go(isLast ? { id: student.id } : { ...place, step: following });
    const back = at ? () => go({ ...place, step: at - 1 }) : null;
    if (steps.length > 1) $("title").append(element("span.muted", ` \u00b7 ${at + 1} of ${steps.length}`));
    const proof = steps.slice(0, at).flatMap((step) => (openIn([step], student) ? [] : step.proof));
    view = new StepView(steps[at], proof, student, store, { next, nextText: isLast ? "Back to homework" : "Next", later: place.canPutOff ? next : null, back });
  }

  function showWords() {
    const has = (text) => text.toLowerCase().includes($("search").value.trim().toLowerCase());
    const entries = data.glossary.filter((entry) => entry.some(has)).sort(([a], [b]) => has(b) - has(a));
    $("words").replaceChildren(...entries.flatMap(([word, meaning]) => [element("dt", word), element("dd", meaning)]));
    if (!entries.length) $("words").append("That word isn't in the glossary.");
  }

  $("home").onclick = () => go({ id: place.id });
  $("search").oninput = showWords;
  $("open-glossary").onclick = () => {
    showWords();
    $("glossary").showModal();
  };
  $("close-glossary").onclick = () => $("glossary").close();
  addEventListener("beforeunload", (event) => store.unstored.size && event.preventDefault());
  // Another tab has corrected this student's id, so the id is free for someone else.
  addEventListener("storage", ({ key, newValue }) => place.id && key === store.keyOf(place.id) && !newValue && go({}));
  addEventListener("pageshow", ({ persisted }) => persisted && go({}));
  darkness.onchange = show;
  Delivery.warnAboutStorage();
  showPage();
  show();
  rememberPlace();
})();
