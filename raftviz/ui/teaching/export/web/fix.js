// Shows a {fix}: readers try rules against an attack, before and after Raft's rule has held. It stores nothing, and never scores.
// raftviz/ui/teaching/export/fix_pictures.py prepares the pictures and the words.

class FixView {
  /** `page` has the trees of the texts `before` and `after` the rules, and the function `show`, which fills the column. */
  constructor(stage, fix, page) {
    Object.assign(this, { stage, fix, page });
    /** The rules whose outcome the reader has seen. They outlive this view. */
    this.tried = fix.tried ??= new Set();
  }

  /** Show the rules beside the attack. Once Raft's rule has held, show the text that names it, and fold the rules unless `isOpen`. */
  show(isOpen = false) {
    const { stage, fix, page, tried } = this;
    const rafts = fix.rules[fix.rafts];
    const rows = fix.rules.flatMap((rule) => [
      button("button", onFirstTap(() => this.play(rule, 0)), rule.text),
      rule !== rafts && tried.has(rule) && element("p.broken", `${CROSS} ${rule.verdict}`),
    ]);
    if (tried.has(rafts)) {
      const others = Object.assign(element("details", element("summary", fix.words.others), element("div.rules", ...rows)), { open: isOpen });
      stage.show(fix.held);
      const failed = fix.failed.map((text, number) => element("p.failed", `${TICK} ${text} `, button("button", onFirstTap(() => this.play(rafts, number)), fix.words.watch)));
      const verdict = verdictLine(`${TICK} ${rafts.text}`, true);
      const column = this.tell(element("p", fix.text), verdict, element("p", element("b", fix.words.failed)), ...failed, others, ...page.after.map(prose));
      return bringIntoView(isOpen ? others : verdict, column);
    }
    stage.show(fix.attack);
    const question = [element("p.asked", element("b", fix.text)), element("div.rules", ...rows)];
    bringIntoView(...question, this.tell(...page.before.map(prose), ...question));
  }

  /** Fill the column, and keep the focus in it. */
  tell(...parts) {
    const hadFocus = document.activeElement.closest(".fix");
    const column = Object.assign(element("div.fix", ...parts), { tabIndex: -1 });
    this.page.show(column, this.tried.has(this.fix.rules[this.fix.rafts]));
    const lead = column.querySelector(".lead");
    if (hadFocus) (lead ?? column).focus({ preventScroll: true });
    if (lead && !phoneScreen.matches) lead.scrollIntoView({ block: "nearest" });
    return column;
  }

  /** Play raftviz's attacks on Raft's rule in a row, from the story with this number on. */
  playQuickly(number) {
    const { stage, fix } = this;
    const rule = fix.rules[fix.rafts];
    const end = () => {
      this.tried.add(rule);
      this.show();
    };
    if (number === rule.stories.length || stillness.matches) return end();
    const pictures = rule.stories[number].playback;
    const rows = fix.failed.slice(0, number + 1).map((text, at) => element("p", at < number ? `${TICK} ${text}` : text));
    const column = this.tell(element("p", fix.text), element("p.given", rule.text), element("p", element("b", fix.words.running)), ...rows, element("p", button("button", onFirstTap(end), fix.words.skip)));
    const showPicture = (index) => {
      if (!column.isConnected) return;
      if (index === pictures.length) return this.playQuickly(number + 1);
      stage.showPlayback({ pictures, title: "Picture", onPicture: () => {} }, index);
      setTimeout(showPicture, index < pictures.length - 1 ? fix.quick.movesMs / pictures.length : fix.quick.resultMs, index + 1);
    };
    showPicture(0);
  }

  /** Play a story of a rule: first the attack, and then raftviz's own, if the rule has stopped it. */
  play(rule, number) {
    const { stage, fix } = this;
    const { playback, outcome, cause, tone, goOn } = rule.stories[number];
    const [opening, ...moves] = playback.map(({ caption }) => caption);
    const isRafts = rule === fix.rules[fix.rafts];
    const isRepeat = isRafts && this.tried.has(rule);
    const isLast = isRepeat || number === rule.stories.length - 1;
    const next = () => (isRafts ? this.playQuickly(1) : this.play(rule, number + 1));
    const end = () => {
      this.tried.add(rule);
      this.show(!isRafts);
    };
    const lead = (text, run) => element("p", button("button.lead", onFirstTap(run), text));
    const onPicture = (index) => {
      const told = [element("p", fix.text), element("p.given", rule.text), element("p.opening", opening), element("ol", ...moves.slice(0, index).filter(Boolean).map((text) => element("li", text)))];
      if (index < moves.length) {
        const unfinished = element("div.unfinished", ...told);
        this.tell(unfinished, lead("Skip to the end", () => stage.showPlayback(story, moves.length)));
        return bringIntoView(unfinished, stage.node);
      }
      if (isLast) this.tried.add(rule);
      const ending = [verdictLine(outcome, tone === "good"), element("p", cause), lead(isRepeat ? fix.words.back : goOn, isLast ? end : next)];
      this.tell(...told, ...ending);
      bringIntoView(...ending);
    };
    const story = { pictures: playback, title: "Picture", onPicture };
    stage.showPlayback(story, 0, !stillness.matches);
  }
}
