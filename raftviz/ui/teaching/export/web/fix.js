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
      return this.tell(verdictLine(`${TICK} Rule: ${rafts.text}`, true), element("p", `${rafts.stories[0].outcome} ${rafts.verdict}`), ...page.after.map(prose), others);
    }
    stage.show(fix.attack);
    this.tell(...page.before.map(prose), element("p.asked", element("b", fix.text)), element("div.rules", ...rows));
  }

  /** Fill the column, and keep the focus in it. */
  tell(...parts) {
    const hadFocus = document.activeElement.closest(".fix");
    const column = Object.assign(element("div.fix", ...parts), { tabIndex: -1 });
    this.page.show(column, this.tried.has(this.fix.rules[this.fix.rafts]));
    const lead = column.querySelector(".lead");
    if (hadFocus) (lead ?? column).focus({ preventScroll: true });
    if (lead) lead.scrollIntoView({ block: "nearest" });
  }

  /** Play a story of a rule: first the attack, and then raftviz's own attacks, if the rule has stopped it. */
  play(rule, number) {
    const { stage, fix } = this;
    const { playback, outcome, cause, tone, goOn } = rule.stories[number];
    const [opening, ...moves] = playback.map(({ caption }) => caption);
    const isLast = number === rule.stories.length - 1;
    const isRafts = rule === fix.rules[fix.rafts];
    const end = () => {
      this.tried.add(rule);
      this.show(!isRafts);
    };
    const skip = isRafts && number > 0 && !isLast && element("p", button("button", onFirstTap(end), fix.words.skip));
    const lead = (text, run) => element("p", button("button.lead", onFirstTap(run), text));
    const onPicture = (index) => {
      const told = [element("p.given", `Rule: ${rule.text}`), element("p", opening), element("ol", ...moves.slice(0, index).filter(Boolean).map((text) => element("li", text)))];
      if (index < moves.length) return this.tell(...told, lead("Skip to the end", () => stage.showPlayback(story, moves.length)), skip);
      if (isLast) this.tried.add(rule);
      this.tell(...told, verdictLine(outcome, tone === "good"), element("p", cause), lead(goOn, isLast ? end : () => this.play(rule, number + 1)), skip);
    };
    const story = { pictures: playback, title: "Picture", onPicture };
    stage.showPlayback(story, 0, !stillness.matches);
    stage.node.scrollIntoView({ block: "nearest" });
  }
}
