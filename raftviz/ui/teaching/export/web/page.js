// Plays a run that raftviz has saved. This script knows nothing about Raft: raftviz has listed which symbols
// are where after each event (raftviz/ui/teaching/export). Times are in simulated microseconds from the start of a slide.
// A track is a list of pairs: a number of events, and the value after these events.
(async () => {
  await unpackData();
  const { texts, levels } = data;

  const write = (node, text) => node.textContent === text || (node.textContent = text);
  const clamp = (value, low, high) => Math.max(low, Math.min(high, value));
  const ageText = (us) => (us >= 1e6 ? `${(us / 1e6).toFixed(1)} s ago` : us >= 1e3 ? `${Math.floor(us / 1e3)} ms ago` : "");
  const decimal = (number) => `${Math.floor(number)}`.replace(/\B(?=(\d{3})+$)/g, ",");
  /** Return a time as text. For logs, `slide.clock` is the length of a time of day, or 0 if the times are unknown. */
  const timeText = (at, isExact) => {
    const shown = (slide.start + at) / 1000;
    if (slide.clock !== null) return new Date(Math.floor(shown)).toISOString().slice(11, 11 + slide.clock);
    return `${decimal(shown)}${isExact ? `.${Math.floor((shown * 10) % 10)}` : ""} ms`;
  };

  /** Return how many of `length` ascending values are at most `limit`. */
  function rank(length, get, limit) {
    let low = 0;
    for (let high = length; low < high; ) {
      const middle = (low + high) >> 1;
      if (get(middle) <= limit) low = middle + 1;
      else high = middle;
    }
    return low;
  }
  const valueAt = (track, count) => track?.[2 * rank(track.length / 2, (i) => track[2 * i], count) - 1];

  // Symbols

  const MOST_SPRITES = 1500;

  /** Return a point of a lane, which is a quadratic curve. */
  const onLane = (lane, part) => [0, 1].map((i) => (1 - part) ** 2 * lane[i] + 2 * (1 - part) * part * lane[2 + i] + part ** 2 * lane[4 + i]);

  /** Return the direction of a lane at a place, as a vector of length 1. */
  function headingOn(lane, part) {
    const [[x, y], ahead] = [onLane(lane, part), onLane(lane, part + 0.001)];
    const turn = Math.atan2(ahead[1] - y, ahead[0] - x);
    return [Math.cos(turn), Math.sin(turn)];
  }

  /** Let opposite tokens swerve around each other, as raftviz/ui/stage/ring/passing.py does. */
  function swerve(ways) {
    const presence = ({ part, lastPart }) => clamp(part / 0.12, 0, 1) * clamp((lastPart - part) / 0.12, 0, 1);
    const widest = ways.map((one) => {
      const [dx, dy] = headingOn(one.lane, 0.5);
      const asides = ways.filter(({ link }) => link[0] === one.link[1] && link[1] === one.link[0]).map((other) => {
        const [wide, high] = [one.wide + other.wide, one.high + other.high];
        const beside = Math.abs((other.x - one.x) * dy - (other.y - one.y) * dx);
        const room = Math.max(0, wide * Math.abs(dy) + high * Math.abs(dx) + 3 - beside);
        const apart = Math.abs((other.x - one.x) * dx + (other.y - one.y) * dy) - wide * Math.abs(dx) - high * Math.abs(dy);
        const near = clamp(1 - apart / (12 + room), 0, 1);
        return (room * near * near * (3 - 2 * near) * presence(other)) / Math.max(0.5, presence(one) + presence(other));
      });
      const most = 0.95 * (one.wide * Math.abs(dy) + one.high * Math.abs(dx));
      return [one, dx, dy, Math.min(most, Math.max(0, ...asides))];
    });
    for (const [way, dx, dy, aside] of widest) Object.assign(way, { x: way.x - dy * aside, y: way.y + dx * aside });
  }

  /** A canvas on which symbols are placed. Each symbol is painted once into a small image. */
  class Board {
    constructor(label, motions) {
      this.motions = motions && new Motions(motions);
      this.canvas = element("canvas");
      this.canvas.setAttribute("role", "img");
      this.canvas.setAttribute("aria-label", label);
      this.context = this.canvas.getContext("2d", { alpha: false });
      this.named = [];
      this.canvas.onpointerleave = (event) => event.pointerType === "mouse" && ($("tip").hidden = true);
      this.canvas.addEventListener("pointermove", (event) => this.showTip(event));
      this.canvas.addEventListener("pointerdown", (event) => this.showTip(event));
    }

    /** Use the coordinates from (0, 0) to (width, height) for a canvas that is `pixels` wide in the page. */
    resize(width, height, pixels) {
      this.width = width;
      this.scale = (pixels * Math.min(devicePixelRatio, 2.5)) / width;
      this.canvas.width = Math.round(width * this.scale);
      this.canvas.height = Math.round(height * this.scale);
      this.sprites = new Map();
    }

    clear(left = 0, right = this.width) {
      this.context.fillStyle = theme().surface;
      this.context.fillRect(left * this.scale, 0, (right - left) * this.scale + 1, this.canvas.height);
      if (right === this.width && !left) this.named = [];
    }

    /** Paint only between two x coordinates, until `context.restore` is called. */
    clip(left, right) {
      const { context, scale } = this;
      context.save();
      context.beginPath();
      context.rect(left * scale, 0, (right - left) * scale, this.canvas.height);
      context.clip();
    }

    sprite(symbol) {
      const [x, y, width, height, , light, dark, numbers] = data.symbols[symbol];
      const [left, top] = [Math.floor(x * this.scale), Math.floor(y * this.scale)];
      const context = newCanvas(Math.ceil(width * this.scale) + 1, Math.ceil(height * this.scale) + 1);
      context.setTransform(this.scale, 0, 0, this.scale, -left, -top);
      for (const part of darkness.matches ? dark : light) paintPart(context, data.parts[part], numbers);
      if (this.sprites.size > MOST_SPRITES) this.sprites.clear();
      return this.sprites.set(symbol, { image: context.canvas, left, top }).get(symbol);
    }

    stamp(symbol, x, y) {
      const { image, left, top } = this.sprites.get(symbol) ?? this.sprite(symbol);
      this.context.drawImage(image, Math.round(x * this.scale) + left, Math.round(y * this.scale) + top);
    }

    /** Place a symbol. `prefix` is the beginning of its description. With an `id`, it takes part in motions. */
    put(symbol, x = 0, y = 0, prefix = "", id = "") {
      if (!symbol) return;
      if (!(id && this.motions.hidden.has(id))) this.stamp(symbol, x, y);
      if (id) this.motions.paint(this, id, symbol, x, y);
      if (data.symbols[symbol][4]) this.named.push([symbol, x, y, prefix]);
    }

    /** Paint a lane with a color and a width. */
    stroke([x1, y1, ...rest], [color, width]) {
      const { context, scale } = this;
      Object.assign(context, { strokeStyle: color, lineWidth: width * scale, lineCap: "round" }).beginPath();
      context.moveTo(x1 * scale, y1 * scale);
      context.quadraticCurveTo(...rest.map((at) => at * scale));
      context.stroke();
    }

    /** Draw the nose of a token, as `nose` in raftviz/ui/stage/ring/message_glyphs.py does. */
    nose({ lane, place, pen, wide, high, reach, x, y }) {
      const [{ context, scale }, [dx, dy], straight] = [this, headingOn(lane, place), wide - high];
      const isOnSide = Math.abs(dx) * reach <= Math.abs(dy) * straight;
      const away = isOnSide ? reach / Math.abs(dy) : straight * Math.abs(dx) + Math.sqrt(reach ** 2 - (straight * dy) ** 2);
      const base = clamp(Math.max(0, away - 2.4 * high) * dx, -straight, straight);
      const [along, down] = [away * dx - base, away * dy];
      const part = high / Math.hypot(along, down);
      Object.assign(context, { fillStyle: pen[2], strokeStyle: pen[2], lineWidth: 1.4 * scale, lineJoin: "round" }).beginPath();
      for (const [toX, toY] of [[along, down], [-down * part, along * part], [down * part, -along * part]]) context.lineTo((x + base + toX) * scale, (y + toY) * scale);
      context.closePath();
      context.fill();
      context.stroke();
    }

    /** Place a message. While it shrinks, its symbol is stretched to its size. */
    putMessage({ symbol, x, y, stretch }) {
      if (!stretch) return this.put(symbol, x, y);
      const [wide, high] = stretch;
      this.context.setTransform(wide, 0, 0, high, x * this.scale * (1 - wide), y * this.scale * (1 - high));
      this.put(symbol, x, y);
      this.context.resetTransform();
    }

    /** Place a timer, and show only the fraction `left` of its ring. */
    putTimer([symbol, x, y, knob, radius], left) {
      // Copy a rectangle from each quarter of the ring, because painting or clipping an arc is slow.
      const ring = this.sprites.get(symbol) ?? this.sprite(symbol);
      const [atX, atY, r] = [x, y, radius].map((value) => Math.round(value * this.scale));
      for (let quarter = 0; quarter < 4 * left; quarter++) {
        const angle = (Math.min(1, 4 * left - quarter) * Math.PI) / 2;
        const [along, outward] = angle < Math.PI / 4 ? [Math.round(r * Math.sin(angle)), 0] : [-ring.left, Math.round(r * Math.cos(angle))];
        let corners = [0, ring.top, along, -outward];
        for (let turn = 0; turn < quarter; turn++) corners = [-corners[3], corners[0], -corners[1], corners[2]];
        const [fromX, fromY, width, height] = [corners[0], corners[1], corners[2] - corners[0], corners[3] - corners[1]];
        if (width && height) this.context.drawImage(ring.image, fromX - ring.left, fromY - ring.top, width, height, atX + fromX, atY + fromY, width, height);
      }
      this.put(knob, x + radius * Math.sin(2 * Math.PI * left), y - radius * Math.cos(2 * Math.PI * left));
    }

    /** The descriptions of the symbols that are visible. */
    get descriptions() {
      return this.named.map(([symbol, , , prefix]) => prefix + data.symbols[symbol][4]);
    }

    pointOf(event) {
      const box = this.canvas.getBoundingClientRect();
      return [event.clientX - box.left, event.clientY - box.top].map((at) => (at * this.width) / box.width);
    }

    showTip(event) {
      const [x, y] = this.pointOf(event);
      const at = this.named.findLastIndex(([symbol, atX, atY]) => {
        const [left, top, width, height] = data.symbols[symbol];
        return Math.abs(x - atX - left - width / 2) < width / 2 && Math.abs(y - atY - top - height / 2) < height / 2;
      });
      const tip = Object.assign($("tip"), { hidden: at < 0, textContent: this.descriptions[at] ?? "" });
      tip.style.left = `${clamp(event.clientX - tip.offsetWidth / 2, 4, innerWidth - tip.offsetWidth - 4)}px`;
      tip.style.top = `${event.clientY - tip.offsetHeight - 14}px`;
    }

    /** While the reader drags, call `move` with the horizontal position and its change. */
    onDrag(move) {
      let last = null;
      const follow = (event) => {
        const [x] = this.pointOf(event);
        move(x, x - (last ?? x));
        last = x;
      };
      this.canvas.addEventListener("pointerdown", (event) => {
        this.canvas.setPointerCapture(event.pointerId);
        // A touch can also begin to scroll the page, so it must not move anything yet.
        if (event.pointerType === "touch") last = this.pointOf(event)[0];
        else follow(event);
      });
      this.canvas.addEventListener("pointermove", (event) => last !== null && follow(event));
      this.canvas.onpointerup = (event) => (last !== null && follow(event), (last = null));
      this.canvas.onpointercancel = () => (last = null);
    }
  }

  // One branch: its stage with the ring and the logs, its sentence, its chronicle and its timeline

  class Pane {
    constructor(pane) {
      Object.assign(this, pane, { count: 0, held: 0, worded: 0, told: 0, scroll: null });
      let sum = 0;
      [this.times, this.levels] = pane.events;
      this.times = this.times.map((step) => (sum += step));
      this.boards = { diagram: new Board("Cluster", this.diagram.motions), logs: new Board("Logs", this.logs.motions), timeline: new Board("Timeline") };
      const { diagram, logs, timeline } = this.boards;
      this.answers = { diagram: new PictureAnswers(diagram), logs: new PictureAnswers(logs) };
      const title = (text) => element("h2", this.name ? `${text}: ${this.name}` : text);
      this.sentence = element("span.sentence");
      [this.check, this.outcome, this.others] = [element("span"), element("b"), element("span.rest")];
      this.steps = element("span.steps", this.check, this.outcome);
      const said = element("div.said", this.sentence, element("div.quiet-line", this.steps, this.others));
      said.setAttribute("aria-live", "polite");
      this.section = button("button.section", () => {
        const card = this.cards[this.violations.findIndex(({ at }) => at[0] === this.told)];
        if (card && slide.shows.violations) Object.assign(card, { open: true }).scrollIntoView({ block: "center" });
        else this.more.hidden = !this.more.hidden;
        go(this.worded ? this.times[this.worded] : time, this, this.worded, true);
      });
      this.age = element("span.age");
      this.why = element("div.why", said, this.age, this.section);
      this.more = Object.assign(element("p.details"), { hidden: true });
      this.noteLine = element("p.muted", this.note);
      this.panelArea = element("div.panels");
      showPanels(this.panelArea, valueAt(this.panels, 0) ?? []);
      this.contents = element("ul.unseen");
      this.cards = this.violations.map(({ title, reasons, causes }) => {
        const links = causes.map(([words, count, at]) => this.link(count, at, words));
        const lead = links.length > 1 ? "These events contradict each other:" : "Here's where it happened:";
        const list = [element("p.muted", lead), element("ul.links", ...links)];
        return element("details.card.violation", element("summary", this.name ? `${title} (${this.name})` : title), ...reasons.map((text) => element("p", text)), ...list);
      });
      this.allWell = element("p.card.well", "None of Raft's properties are violated in this branch.");
      this.links = this.chapters.map((chapter) => this.link(...chapter));
      this.bugCards = this.bugs.map(([title, ...parts]) => {
        const [correct, mistake, effect] = parts;
        const rest = element("details", element("summary", "How Raft avoids this"), element("p", correct));
        const lead = `${this.name ? `In the run \u201c${this.name}\u201d, all` : "All"} servers have a bug. `;
        return Object.assign(element("section.card.bug", element("p", element("b", lead), `${mistake} ${effect}`), rest), { title });
      });
      this.band = element("div.band", this.why, this.more);
      const stage = element("div.stage", diagram.canvas, element("div.logs", logs.canvas), this.band);
      if (this.sheets) stage.prepend((this.sheetArea = element("div.sheet")));
      stage.style.setProperty("--columns", `${this.diagram.size[0]}fr ${this.logs.size[0]}fr`);
      stage.style.setProperty("--ring-shape", this.diagram.size[0] / this.diagram.size[1]);
      const heading = this.name ? [element("h2", this.name), this.noteLine] : [];
      this.parts = {
        cluster: element("section.card.cluster", ...heading, stage, this.panelArea, this.contents),
        timeline: element("section.card.timeline", this.name && title("Timeline"), timeline.canvas),
        chapters: element("section.card.chapters", title("History"), element("ul.links", ...this.links)),
      };
      this.parts.timeline.hidden = !slide.shows.timeline;
      this.steps.hidden = this.section.hidden = !slide.shows.reasons;
      timeline.onDrag((x) => go(((x - this.chart.left) / this.chart.wide) * slide.duration));
      logs.onDrag((_, change) => this.scrollBy(-change));
      logs.canvas.tabIndex = 0;
      logs.canvas.onwheel = (event) => event.deltaX && (event.preventDefault(), this.scrollBy(event.deltaX));
      logs.canvas.onkeydown = (event) => {
        const columns = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
        if (columns) event.stopPropagation(), this.scrollBy(columns * this.logs.grid[1]);
      };
    }

    link(count, at, words, note, kind = "event") {
      const when = element("time", count === undefined || kind === "term" ? "" : timeText(at, false));
      const text = element(`span.is-${kind}`, words, note && element("small", note));
      const link = button("button", () => (go(at, this, count, kind !== "bookmark"), this.reveal()), when, text);
      return element("li", Object.assign(link, { disabled: count === undefined }));
    }

    /** Bring the cluster into view. If it doesn't fit, its sentence matters most. */
    reveal() {
      bringIntoView(!slide.lesson && this.band, this.parts.cluster);
    }

    /** While the pane shows the moment of an open question, the buttons that clicks on its picture press. */
    get answerButtons() {
      return isAsking() && this === panes[0] && this.count === question().asked[0] ? question().buttons : undefined;
    }

    countAt(at) {
      return rank(this.times.length, (i) => this.times[i], at) - 1;
    }

    resize() {
      const { diagram, logs, timeline } = this.boards;
      const [wide, logsWide, chartWide] = [diagram, logs, timeline].map((board) => board.canvas.clientWidth);
      diagram.resize(...this.diagram.size, wide);
      logs.resize(...this.logs.size, logsWide);
      const misfit = (chart) => Math.abs(Math.log(chart.size[0] / chartWide));
      this.chart = this.timelines.reduce((best, chart) => (misfit(chart) < misfit(best) ? chart : best), this.timelines[0]);
      if (this.chart) timeline.resize(...this.chart.size, chartWide);
      this.shown = {};
    }

    /** Return whether a part of the pane must be updated, because it shows something else than `state`. */
    changes(part, ...state) {
      const key = state.join();
      return this.shown[part] !== key && ((this.shown[part] = key), true);
    }

    show(now) {
      const { count } = this;
      const marks = [...(this.answerButtons?.values() ?? [])].map((choice) => choice.matches(".chosen"));
      if (this.changes("messages", count)) {
        const all = this.diagram.messages;
        const sent = rank(all.length, (i) => all[i][0], count);
        this.flying = [];
        for (let i = 0; i < sent; i++) if (all[i][1] > count) this.flying.push(all[i]);
      }
      const panels = valueAt(this.panels, count);
      if (panels !== this.shown.panels) showPanels(this.panelArea, (this.shown.panels = panels));
      this.followMotions(now);
      this.chooseSentence(now);
      // On the whiteboard, each message has its sentence, and the last one tells the result of the move.
      if (valueAt(this.logs.whiteboard, count)) this.held = count;
      this.followWave();
      this.showDiagram();
      if (this.sheets) this.showSheet();
      const cursor = this.chart && this.chart.left + (this.chart.wide * time) / (slide.duration || 1);
      // After a change of its size, a canvas is black until it is painted.
      const isBlank = !this.shown.logs;
      const movedAt = this.boards.logs.motions.running.length && now;
      if ((isBlank || movedAt || isDue(0)) && this.changes("logs", movedAt, count, this.scroll, this.worded, !this.restingCaption, this.showsPausedLogs, this.toldAge > 0, marks)) this.showLogs();
      if (this.changes("busy", this.isMoving && !playing)) this.boards.diagram.canvas.setAttribute("aria-busy", this.shown.busy);
      if (this.chart && (isBlank || isDue(1)) && this.changes("timeline", Math.round(cursor * this.boards.timeline.scale), stage())) this.showTimeline(cursor);
      if (isDue(2) && this.changes("texts", count, this.scroll, this.worded, !this.restingCaption, stage(), playing || time, stopNumber)) this.showTexts();
      if (isDue(2)) write(this.age, captionHere() ? "" : ageText(this.toldAge));
    }

    /** Start the motions of the events just passed, or end them all. `MotionDirector` in raftviz does the same. */
    followMotions(now) {
      const [{ count, lastCount = count, lastTime }, { diagram, logs }] = [this, this.boards];
      const isJump = (hasJumped && !playing && count !== lastCount) || time < lastTime || count < lastCount;
      const isFast = playing && +$("speed").value >= data.motion.tooFast;
      this.realTime = isJump || isFast || stillness.matches || isDeciding() ? null : now;
      for (const { motions } of [diagram, logs]) {
        if (this.realTime === null || this.scroll !== null) motions.stop();
        else motions.start(lastCount, count, now);
        motions.advance(now);
      }
      const isMoving = diagram.motions.running.length + logs.motions.running.length > 0;
      Object.assign(this, { lastCount: count, lastTime: time, isMoving });
    }

    /** If the author shows a message diagram here, let it cover the ring and the logs. */
    showSheet() {
      const answers = slide.passages.filter((passage) => passage.question && passage.isRevealed).length;
      const symbol = valueAt(this.sheets.tracks[answers], this.count);
      if (!this.changes("sheet", symbol)) return;
      this.sheetArea.hidden = !symbol;
      this.contents.hidden = !!symbol;
      if (symbol) this.sheetArea.replaceChildren(paintedCanvas(this.sheets.size, [[symbol, 0, 0]], data.symbols[symbol][4]));
    }

    showDiagram() {
      const [board, { diagram, count }] = [this.boards.diagram, this];
      const [[floor, ...ground], clients, servers] = [diagram.ground, diagram.clients, diagram.servers].map((track) => diagram.lists[valueAt(track, count)]);
      const { motions } = board;
      const [hasTrimmings, opacity] = [!motions.hidden.has("trimmings 0 0"), motions.actors.get("ground 0 0")?.[0][1].opacity ?? 1];
      const actors = hasTrimmings ? this.subject[0] : [];
      const { lanes, dots, tokens } = this.messages();
      board.clear();
      this.answers.diagram.begin(this.answerButtons);
      board.put(...floor);
      const groups = this.restingCaption ? this.restingCaption.groups : valueAt(diagram.groups, count) !== false && valueAt(diagram.groups, this.told);
      for (const spot of groups ? [...ground, groups] : ground) {
        board.context.globalAlpha = opacity * (groups && diagram.idleLinks.includes(spot[0]) ? diagram.underMajority : 1);
        board.put(...spot);
      }
      for (const { line, pen } of lanes) board.stroke(line, pen);
      for (const { head } of lanes) board.put(...head);
      for (const spot of diagram.lists[valueAt(diagram.sideWords, count)]) board.put(...spot);
      const losses = (!this.restingCaption && diagram.waveLosses[this.worded]) || [this.told];
      for (const spot of [...losses.map((lost) => diagram.losses[lost]), this.restingCaption?.fields]) if (spot) board.put(...spot);
      board.context.globalAlpha = 1;
      for (const [id, disc] of servers) motions.paint(board, `halo 0 ${id}`, ...disc);
      for (const [id, client, outline] of clients) board.put(...client, "", `client 0 ${id}`), actors.includes(id) && board.put(...outline);
      servers.forEach(([id, disc, outline, timer, crown], i) => {
        const [since, duration] = valueAt(diagram.timers[i], count) ?? [];
        if (actors.includes(id)) board.put(...outline);
        board.put(...disc, "", `server 0 ${id}`);
        this.answers.diagram.add(`${id}`, ...disc);
        if (duration && hasTrimmings) board.putTimer(timer, clamp(1 - (time - since) / duration, 0, 1));
        if (crown) board.put(...crown, "", `crown 0 ${id}`);
      });
      for (const dot of dots) board.putMessage(dot);
      for (const token of tokens) board.nose(token);
      for (const token of tokens) board.putMessage(token);
      if (hasTrimmings) for (const spot of diagram.lists[valueAt(diagram.tallies, count)]) board.put(...spot);
      motions.paint(board, "top 0 0", 0, 0, 0);
      this.answers.diagram.paint();
    }

    /** Return the lanes in use, and the symbol of each message in flight. raftviz/ui/stage/ring/scene.py does the same. */
    messages() {
      const { looks, routes, courses, mostLanes, mostPassing, messages, faintLooks } = this.diagram;
      const faint = new Set(this.faintMessages?.map((row) => messages[row]));
      const flying = faint.size ? [...this.flying].sort((one, other) => faint.has(other) - faint.has(one)) : [...this.flying];
      const shrunk = this.shrink(flying);
      const ways = flying.map((message) => {
        const [, , look, number, since, duration, progress = 0, lastPart = 1] = message;
        const [full, course] = [looks[faint.has(message) ? faintLooks[look] : look], courses[number]];
        const [lane, head, line, link, ...pens] = routes[full[0]];
        const part = clamp(progress + (duration && (time - since) / duration), 0, 1);
        const step = part * (course.length - 1);
        const [from, to] = [course[Math.floor(step)], course[Math.ceil(step)]];
        const place = (from + (step % 1) * (to - from)) / 1000;
        const [[x, y], small, share] = [onLane(lane, place), looks[full[5]] ?? full, shrunk.get(message) ?? 0];
        const [wide, high, reach] = [2, 3, 4].map((i) => full[i] + share * (small[i] - full[i]));
        const [, symbol, ...size] = share > 0.5 ? small : full;
        const stretch = share % 1 ? [wide / size[0], high / size[1]] : null;
        return { lane, head, line, link, pen: pens[+darkness.matches], part, lastPart, place, wide, high, reach, symbol, x, y, stretch };
      });
      if (ways.length <= mostPassing) swerve(ways.filter((way) => way.link));
      const [dots, tokens] = [ways.filter((way) => !way.reach), ways.filter((way) => way.reach)];
      const choices = [isStill() ? [...dots, ...tokens] : tokens, tokens].map((shown) => new Map(shown.map((way) => [`${way.lane}`, way])));
      return { lanes: [...(choices.find((lanes) => lanes.size <= mostLanes)?.values() ?? [])], dots, tokens };
    }

    /** Return how far each token with words has shrunk, from 0 to 1. See raftviz/ui/stage/ring/shrinking.py. */
    shrink(flying) {
      const { looks, messages, mostWithWords, waveEvents, needsAllWords } = this.diagram;
      const tokens = flying.filter((message) => looks[message[2]][4]);
      const hasMany = tokens.length > mostWithWords && !valueAt(needsAllWords, this.count);
      const events = [this.told, ...((this.faintMessages && waveEvents[this.worded]) || [])];
      const named = new Set(this.restingCaption?.named?.map((row) => messages[row]));
      const [before, sizes, shrunk] = [this.tokenSizes, new Map(), new Map()];
      const isAtOnce = !before || this.realTime === null || before.realTime === null;
      const step = isAtOnce ? 1 : before.isChanging ? (this.realTime - before.realTime) / data.motion.shrink : 0;
      let isChanging = false;
      for (const message of tokens.filter((token) => token.length > 8)) {
        const isKept = named.has(message) || message.slice(8).some((ago) => events.includes(message[0] - ago));
        // A message gets a new row with each new course, but keeps its look and its start.
        const [goal, key] = [+(hasMany && !isKept), `${message[2]} ${message[4]}`];
        const last = before?.sizes.get(key) ?? goal;
        const share = clamp(goal, last - step, last + step);
        sizes.set(key, share), shrunk.set(message, share);
        isChanging ||= share !== goal;
      }
      this.tokenSizes = { realTime: this.realTime, isChanging, sizes };
      this.isMoving ||= isChanging;
      return shrunk;
    }

    /** Scroll the logs. `scroll` is the number of hidden indexes. If it is null, the logs look as in the window. */
    scrollBy(change) {
      const { lists, views, grid, right, first } = this.logs;
      const farthest = Math.max(0, lists[valueAt(views, this.count)][0] - Math.floor((right - grid[0]) / grid[1]));
      const scroll = clamp((this.scroll ?? farthest) + change / grid[1], Math.min(farthest, first - 1), farthest);
      this.scroll = farthest - scroll < 0.01 ? null : scroll;
      show();
    }

    showLogs() {
      const [board, { lists, rows, grid, ...logs }] = [this.boards.logs, this.showsPausedLogs ? this.pausedLogs : this.logs];
      const now = (track) => valueAt(track, this.count);
      const layer = (track, name, top = 0, server = 0) => {
        for (const [symbol, x, y, index, id] of lists[now(track)]) board.put(symbol, x, top + y, index ? `${name}, entry ${index}: ` : "", id && `${id} ${server}`);
      };
      const answers = this.answers.logs;
      board.clear();
      answers.begin(this.answerButtons);
      for (const [server, y, card] of now(logs.places)) {
        layer(rows[server].head, "", y, server);
        answers.add(`${server}`, ...card);
      }
      if (this.scroll === null) {
        const [[actors, first, last, places = []], [, ...columns]] = [this.subject, lists[now(logs.views)]];
        for (const track of logs.around) layer(track);
        for (const [server, y] of now(logs.places)) {
          const tiles = lists[now(rows[server].body)].map((spot) => spot[3]);
          const isNamed = (index) => (actors.includes(server) && first <= index && index <= last) || places.some((place) => place[0] === server && place[1] === index);
          for (const track of [rows[server].body, rows[server].side]) layer(track, rows[server].name, y, server);
          for (const [tile, x, top, index] of lists[now(rows[server].body)]) answers.add(`${server} ${index}`, tile, x, y + top);
          for (const [index, x, outline] of columns) if (isNamed(index) && tiles.includes(index)) board.put(outline, x, y - grid[3], "", `outline ${index} ${server}`);
        }
      } else this.showScrolledLogs(now(logs.places));
      const outlined = this.faintMessages ? this.subject[0] : [];
      for (const [server, , [outline, x, y]] of now(logs.places)) if (outlined.includes(server)) board.put(outline, x, y);
      answers.paint();
    }

    /** Show each entry in a column of the same width. */
    showScrolledLogs(places) {
      const [board, { rows, grid, right, snapshot, differs, band, committed: committedTiles }] = [this.boards.logs, this.logs];
      const [[left, column, font], { context, scale }] = [grid, board];
      const x = (index) => left + (index - 1 - this.scroll) * column;
      const indexes = Array.from({ length: Math.ceil((right - left) / column) + 1 }, (_, at) => Math.floor(this.scroll) + 1 + at);
      const [symbol, bandX, bandY, lastCommitted = 0] = valueAt(band, this.count) ?? [];
      const tilesAt = (index) => (index <= lastCommitted && valueAt(committedTiles[index], this.count)) || [];
      board.clip(0, clamp(x(lastCommitted + 1) + 1, left, right));
      board.put(symbol, bandX, bandY);
      context.restore();
      board.clip(left - 1, right);
      for (const index of indexes) for (const [tile, dx, dy] of tilesAt(index)) board.put(tile, x(index) + dx, bandY + dy);
      for (const [server, y] of places) {
        const [compacted, committed, same, marked] = valueAt(rows[server].ends, this.count);
        const tile = (index) => valueAt(rows[server].cells[index], this.count)?.[+(index <= committed)];
        for (const index of indexes) {
          const [name, isMarked] = [`${rows[server].name}, entry ${index}: `, same < index && index <= marked];
          board.put(index > compacted ? tile(index) : snapshot, x(index) + 2, y, name);
          if (index > compacted && tile(index)) this.answers.logs.add(`${server} ${index}`, tile(index), x(index) + 2, y);
          if (isMarked) board.put(differs, x(index + 1) - 1.2 * font, y - 2, name);
        }
      }
      Object.assign(context, { font: `${font * scale}px ${fontFamilies()}`, fillStyle: theme().muted, textAlign: "center" });
      for (const index of indexes) if (!tilesAt(index).length) context.fillText(index, x(index + 0.5) * scale, (places[0][1] - 10) * scale, column * scale);
      context.restore();
    }

    showTimeline(cursor) {
      const [board, { left, wide, symbols }] = [this.boards.timeline, this.chart];
      board.clear();
      board.put(symbols[0]);
      // The timeline must not give away an answer.
      if (question()) board.clear(left + (wide * limit()[1]) / (slide.duration || 1) + 0.01);
      board.clear(0, left - 6);
      board.put(symbols[1]);
      if (!question()) board.put(symbols[2]);
      board.put(symbols[3], cursor);
    }

    /** The resting caption, if the page has stopped here by itself. See raftviz/core/explain/captions/caption.py. */
    get restingCaption() {
      return isAtRest && !playing ? this.rests[this.count] : undefined;
    }

    /** Whether the cards omit what playback shows about the last milestone. See `PauseTracks`. */
    get showsPausedLogs() {
      if (!isStill() || this.restingCaption || this.scroll !== null || !valueAt(this.hasPausedLogs, this.count)) return false;
      return this.toldAge > 0 || this.told !== this.milestones[this.read - 1]?.[0];
    }

    /** How long ago the event of the sentence has happened. */
    get toldAge() {
      const { told, count } = this;
      if (!told || valueAt(this.logs.whiteboard, count) || isDeciding() || slide.clock !== null) return 0;
      const isOfWave = this.worded === count && this.waves?.isCurrent[count];
      const isOfStep = time === this.times[count] && (isOfWave || count - told === this.isVisible[count] - 1);
      return isOfStep ? 0 : time - this.times[told];
    }

    /** If the wave of the sentence has just happened, the messages of other waves. See `SentenceSubject.wave`. */
    get faintMessages() {
      return this.restingCaption || this.toldAge > 0 ? undefined : this.diagram.faint[this.worded];
    }

    /** What has a dark outline. See `SentenceSubject.shown_at`. */
    get subject() {
      const hasGroups = this.restingCaption ? this.restingCaption.groups : valueAt(this.diagram.groups, this.told);
      if (this.toldAge > 0 && !hasGroups) return [[]];
      return this.restingCaption?.subject ?? valueAt(this.subjects, this.worded);
    }

    /** Tell the wave of the `held` event so far. Its last event, `worded`, has the texts, and `told` is its main event. */
    followWave() {
      const waves = this.restingCaption ? null : this.waves;
      let last = this.held;
      while (waves?.toNext[last] && last + waves.toNext[last] <= this.count) last += waves.toNext[last];
      [this.worded, this.told] = [last, last - (waves?.sinceMain[last] ?? 0)];
    }

    /** Whether the step buttons stop here: after a significant event, unless its wave continues. */
    get isAtStep() {
      return !this.count || (this.isVisible[this.count] && !this.waves?.toNext[this.count]);
    }

    /** Choose the event that the sentence tells, as the window does. A milestone is a count, a weight and an urgency. */
    chooseSentence(now) {
      const { count, milestones } = this;
      const read = rank(milestones.length, (i) => milestones[i][0], count);
      const tell = (held, weight, waiting = []) => Object.assign(this, { held, weight, waiting, since: now });
      if (this.waves ? isStill() : !playing) {
        const [told, weight] = milestones[read - 1] ?? [0, data.plainWeight];
        const isOwn = isDeciding() || ((isOnEvent || (!this.sinceNews && this.stops.includes(count))) && time === this.times[count]);
        const own = count - (hasPassedEvents ? Math.max(0, this.isVisible[count] - 1) : 0);
        const newest = this.sinceNews ? count - this.sinceNews[count] : told;
        const chosen = this.restingCaption?.told ?? (isOwn ? own : newest);
        tell(chosen, chosen === told ? weight : data.plainWeight);
      } else if (!(this.waves && hasHolds()) && this.waiting.push(...milestones.slice(this.read, read))) {
        const last = this.waiting.at(-1);
        const best = this.waiting.reduce((one, other) => (other[1] >= one[1] ? other : one));
        const [told, weight, isUrgent] = best;
        const isNext = weight > this.weight || (isUrgent && weight === this.weight) || now - this.since >= 1000 * data.hold || !this.held || told <= this.worded;
        if (isNext) tell(told, weight, last === best ? [] : [last]);
        else this.waiting = [best, last];
      }
      this.read = read;
    }

    /** The note of a scenario that replaces the sentence. See raftviz/core/session/narration.py. */
    get givenCaption() {
      const at = this.captions.findLastIndex(([first]) => first <= this.count);
      if (at < 0) return undefined;
      const [, last, isEnding, sentence, others] = this.captions[at];
      // During playback, a note stays until a later event is told, or in a comparison until the next note.
      const stays = playing && at + 1 < this.captions.length && (panes.length > 1 || this.held <= last);
      if (this.count > last && !stays) return undefined;
      return { sentence, others, hasSteps: !isEnding && this.held <= last };
    }

    showTexts() {
      const { count, worded, boards } = this;
      const [level, sentence, others, section, details, check, outcome] = this.restingCaption?.texts ?? this.events.slice(1).map((track) => track[worded]);
      const isHarm = level === levels.VIOLATION && panes.length === 1;
      const caption = hasCaptionsInBand() && captionHere();
      const said = (caption && { sentence: caption.sentence }) || (!isHarm && this.givenCaption) || { sentence, others, hasSteps: true };
      write(this.sentence, texts[said.sentence]);
      write(this.check, said.hasSteps ? texts[check] : "");
      write(this.outcome, said.hasSteps ? texts[outcome] : "");
      write(this.others, caption ? "" : `${texts[said.others]} ${texts[valueAt(this.silence, count)]}`.trim());
      this.why.classList.toggle("captioned", !!caption);
      write(this.section, `Why? ${texts[section]}`.trim());
      write(this.more, texts[details] || texts[sentence]);
      this.why.classList.toggle("broken", level === levels.VIOLATION);
      this.reached = Math.max(this.reached ?? 0, count);
      // A violation stays visible after the reader has gone back to its causes.
      const newest = isAsking() || !slide.shows.violations ? -1 : this.violations.findLastIndex(({ at }) => at[0] <= this.reached);
      if (this.changes("cards", newest)) this.cards.forEach((card, at) => Object.assign(card, { hidden: at > newest }));
      this.allWell.hidden = this.cards.length > 0 || !!question() || !panes.some((pane) => pane.cards.length);
      this.why.classList.toggle("playing", playing);
      const current = this.chapters.findLastIndex(([first]) => first <= count);
      if (this.changes("chapters", current, stage())) {
        const [last, end] = limit();
        const isFact = (kind) => !isDeciding() && (kind === "event" || kind === "term");
        const isPast = (first, at) => at <= end && (this !== panes[0] || first <= last);
        const isOpen = ([first, at, , , kind]) => !question() || (isPast(first, at) && (!isAsking() || isFact(kind)));
        this.parts.timeline.style.visibility = isDeciding() ? "hidden" : "";
        this.parts.cluster.style.visibility = isDeciding() && this !== panes[0] ? "hidden" : "";
        this.links.forEach((link, at) => {
          link.hidden = !isOpen(this.chapters[at]);
          link.classList.toggle("current", at === current);
        });
        // Scroll only the list, not the page.
        const link = this.links[current];
        if (link) link.parentNode.scrollTop = link.offsetTop - link.parentNode.clientHeight / 2;
        this.parts.chapters.hidden = !slide.shows.story || !this.chapters.some(isOpen);
        for (const part of [this.noteLine, ...this.bugCards]) part.hidden = !!question();
      }
      const lines = playing ? [] : [...boards.diagram.descriptions, ...boards.logs.descriptions];
      this.contents.replaceChildren(...lines.map((line) => element("li", line)));
    }
  }

  // Texts and questions

  let slide, panes, textCard, captionLine, time, playing, frameAt, request, restRequest;
  /** Whether the reader came here for the last event itself, such as by a step, and not by time. */
  let isOnEvent = false;
  /** Whether a step button has led here. It goes past a disk write, so the sentence tells the cause of the write. */
  let hasPassedEvents = false;
  let isAtRest = false;
  /** Whether the reader has come here without playing or stepping. Then nothing moves. */
  let hasJumped = false;
  /** During an auto-pause at an important wave, the real time at which playback goes on. Otherwise 0. */
  let holdUntil = 0;
  const isStill = () => !playing || holdUntil > 0;
  const hasHolds = () => !!slide.holds && !+$("speed").value;
  const nextHold = () => hasHolds() && slide.holds.find(([count]) => count > panes[0].count);
  /** The folded `text` of a lesson that the reader has opened, and the place `from` which the reader came. */
  let opened = null;
  let columnState;

  /** The first question whose answer the reader cannot see yet. */
  const question = () => slide.passages.find((passage) => passage.question && !passage.isRevealed);
  /** Whether a question waits for its answer. Then the page shows only facts. */
  const isAsking = () => !!question() && question().answer === undefined;
  /** Whether the reader decides for a server. Then the page shows only what this server knows now. */
  const isDeciding = () => isAsking() && !!question().isDecision && !!question().isReached;
  const stage = () => `${slide.passages.indexOf(question())} ${question()?.answer} ${isDeciding()}`;
  /** The number of events and the time up to which the reader can go now. */
  function limit() {
    const open = question();
    return open ? (open.answer === undefined ? open.asked : open.known) : [Infinity, slide.duration];
  }

  /** The first passage that hides the later ones: a question, or a lesson's task or text whose moment the reader has not reached. */
  const barrier = () => slide.passages.find((passage) => (passage.question || passage.at) && !passage.isRevealed);

  const isReached = ([count, when]) => panes[0].count >= count && time >= Math.min(when, slide.duration);
  /** Whether a task has had its effect. The run can go on for a while before the next text begins. */
  const isDone = (passage) => !!passage?.work && isReached(passage.known);

  function revealReachedPassages() {
    while (barrier()?.at && (isReached(barrier().at) || isReached(limit()))) barrier().isRevealed = true;
  }

  // The captions of a talk. Playback stops at each of them, even if several share one moment.

  /** The index of the last caption that the reader has reached, or -1. */
  let stopNumber;
  const isAt = ([count, when]) => panes[0].count === count && time === Math.min(when, slide.duration);
  /** A caption that follows a question waits for the reader's answer. */
  const canShow = (caption) => !caption.followsQuestion || !isAsking();
  const hasCaptionsInBand = () => panes.length === 1;

  /** Return the caption of the picture, unless it's playing or later events have changed it. */
  function captionHere() {
    const caption = slide.stops[stopNumber];
    return !playing && caption?.at[0] === panes[0].count ? caption : undefined;
  }

  function nextCaption() {
    const next = slide.stops[stopNumber + 1];
    return next && canShow(next) ? next : undefined;
  }

  /** Find the last reached caption. Of those that share this moment, the reader sees the first one first. */
  function followCaptions() {
    if (slide.stops[stopNumber] && isAt(slide.stops[stopNumber].at)) return;
    const first = slide.stops.findIndex((caption) => canShow(caption) && isAt(caption.at));
    stopNumber = first >= 0 ? first : slide.stops.findLastIndex((caption) => canShow(caption) && isReached(caption.at));
  }

  /** Go straight to the caption with this index. */
  function restAtCaption(number) {
    stopNumber = number;
    restAt(slide.stops[number].at);
    revealNews();
  }

  /** Bring into view what the reader needs at a stop: the caption, or else the question, the verdict or the newest text. */
  function revealNews() {
    if (ownStage || forkHere()) return; // These bring themselves into view.
    const news = textCard.querySelector(".verdict") ?? textCard.querySelector(".question:has(.asked)") ?? (slide.lesson && textCard.querySelector(".narration, .work"));
    const isAboutQuestion = slide.passages.some(({ asked, known }) => asked && [asked[0], known[0]].includes(panes[0].count));
    if (slide.lesson || (news && isAboutQuestion)) bringIntoView(news, textCard.querySelector(".question:has(.asked), .read-on"), textCard);
    else if (captionHere()) bringIntoView(hasCaptionsInBand() ? panes[0].band : captionLine);
  }

  /** The stage on which a wrong decision plays, while it replaces the run. */
  let ownStage = null;
  const unseenStory = (passage) => !passage.isStorySeen && passage.stories[passage.answer];

  /** Play from a question to its answer. A wrong decision plays first. */
  function playAnswer(passage) {
    if (unseenStory(passage)) return playOwnStory(passage);
    go(passage.asked[1], panes[0], passage.asked[0]);
    showStory();
    if (question() === passage) return playInView();
    // The answer needs no playback, so the caption that follows it is due.
    if (nextCaption() && isAt(nextCaption().at)) restAtCaption(stopNumber + 1);
  }

  function playOwnStory(passage) {
    const story = unseenStory(passage);
    const [text, main] = [element("div"), element("button.read-on.lead")];
    text.setAttribute("aria-live", "polite");
    ownStage = new PictureStage(element("section.card.own-stage"), true);
    $("main").append(ownStage.node, element("section.card.own-column", text, main));
    const lead = (column, label, run) => {
      if (text.contains(document.activeElement)) main.focus({ preventScroll: true });
      text.replaceChildren(column);
      Object.assign(main, { textContent: label, onclick: onFirstTap(run) });
      text.scrollTop = text.scrollHeight;
    };
    const goOn = () => {
      passage.isStorySeen = true;
      showSlide(slide);
      playAnswer(passage);
      textCard.focus({ preventScroll: true });
    };
    playWrongDecision(ownStage, story, { question: passage.question, lead, goOn, endsOnPicture: true });
    main.focus({ preventScroll: true });
  }

  /** A case or a {fix} replaces the run of its step. */
  function showOwnView() {
    const text = element("div");
    ownStage = new PictureStage(element("section.card.own-stage"), !slide.case);
    $("main").replaceChildren(ownStage.node, element("section.card.own-column", text));
    const show = (column, isSolved) => {
      slide.isFinished = isSolved;
      text.replaceChildren(column, proofSoFar());
    };
    if (slide.fix) new FixView(ownStage, slide.fix, { ...slide.fix, show }).show();
    else new CaseView(ownStage, slide.case, (slide.progress ??= { tries: [] }), { ...slide.case, show }).show();
  }

  function questionCard(passage) {
    const { answer, choices } = passage;
    if (answer !== undefined) return answerCard(passage);
    const choose = (value) => {
      passage.answer = value;
      playAnswer(passage);
    };
    // If readers mark several objects, the answer is the sum of their values, which are powers of two.
    let marked = 0;
    const confirm = Object.assign(button("button", () => choose(marked), "Submit answer"), { disabled: true });
    const toggle = (made, value) => {
      marked ^= value;
      confirm.disabled = !marked;
      made.setAttribute("aria-pressed", made.classList.toggle("chosen"));
      show();
    };
    const buttons = choices.map(([value, text]) => {
      const isToggle = passage.isSeveral && value > 0;
      const made = button(passage.isCode ? "button.code" : "button", () => (isToggle ? toggle(made, value) : choose(value)), text);
      if (isToggle) made.setAttribute("aria-pressed", false);
      return made;
    });
    passage.buttons ??= new Map(passage.targets.map(([value, name]) => [name, buttons[choices.findIndex((choice) => choice[0] === value)]]));
    if (passage.isSeveral) buttons.push(confirm);
    if (!choices.length) {
      const input = Object.assign(element("input"), { type: "text", inputMode: "numeric", size: 6 });
      input.setAttribute("aria-label", "Your answer as a number");
      const submit = () => {
        input.setCustomValidity(/^\s*\d+\s*$/.test(input.value) ? "" : "Enter a whole number, such as 3.");
        if (input.reportValidity()) choose(+input.value);
      };
      input.oninput = () => input.setCustomValidity("");
      input.onkeydown = (event) => event.key === "Enter" && submit();
      buttons.push(input, button("button", submit, "Answer"));
    }
    const advice = element("p.muted", slide.hasCluster ? "Answer first, and then you'll see what happens." : "Choose an answer.");
    const facts = passage.facts && element("p", passage.facts);
    const group = Object.assign(element("div.choices", ...buttons), { tabIndex: -1 });
    // The first card stays, because it has the reader's marks.
    return (passage.card ??= element("div.question", facts, element("p.asked", element("b", passage.question)), group, advice));
  }

  /** Return an answered question. The verdict and the explanation wait for the deciding event. */
  function answerCard({ question, answer, correct, choices, because, stories, isSeveral, isCode, isRevealed }) {
    const chosen = (sum) => choices.filter(([value]) => (isSeveral && value ? sum & value : sum === value));
    const words = (sum) => chosen(sum).map(([, text]) => text).join(", ").replace(/\.$/, "") || `${sum}`;
    const given = isCode ? "the marked code" : words(answer);
    const card = (...parts) => element("div.question", element("p.answered", question), ...parts);
    const story = stories[answer];
    if (!isRevealed) return card(answerLine(given), element("p.muted", story?.words.resumed ?? "Watch the run. The correct answer will appear here."));
    const verdict = (line, ...reasons) => card(element("div.verdict", line, element("div.explanation", ...reasons, prose(because))));
    if (story) return verdict(mistakeLine(story.words.judged, story), element("p", story.words.resumed));
    if (correct === null) return verdict(answerLine(given), element("p", "In this run, none of the answers is correct."));
    const line = isCode ? codeVerdict(answer === correct) : answerLine(given, answer === correct);
    if (answer === correct) return verdict(line);
    const why = choices.find(([value]) => value === answer)?.[2];
    return verdict(line, why && prose(why), element("p", "Correct answer:", !isCode && withFullStop(` ${words(correct)}`)), isCode && element("pre", words(correct)));
  }

  /** A question is about the cluster at its time, so the run must play up to this time first. */
  const isDueQuestion = (passage) => passage.answer !== undefined || passage.isReached;

  function showStory() {
    if (slide.lesson) return showColumn();
    const open = barrier();
    const shown = open ? slide.passages.slice(0, slide.passages.indexOf(open) + 1) : slide.passages;
    const note = !open && panes.length === 1 && panes[0].note;
    const parts = shown.map((passage) => {
      if (!passage.question) return prose(passage.text);
      return isDueQuestion(passage) ? questionCard(passage) : element("p.muted", "Press Play. The run will pause to ask you a question.");
    });
    const hasOwnLine = slide.stops.length > 0 && !hasCaptionsInBand();
    textCard.replaceChildren(...(hasOwnLine ? [captionLine] : []), ...(note ? [element("p", note)] : []), ...parts);
    textCard.hidden = !textCard.firstChild;
  }

  // The column of a lesson. A text is unfolded only beside its own moment.

  const momentOf = (text) => text.known ?? text.at;
  const fitsPicture = (text) => !slide.hasCluster || momentOf(text)[0] === panes[0].count;

  /** Return which of the reached texts are unfolded, as `PassageFolder.folding` does. */
  function unfoldedTexts(texts) {
    if (opened) return [opened.text];
    const result = Math.max(0, texts.findLastIndex((text) => !text.text));
    const isReplaced = texts[result]?.work && (texts[result + 1] || barrier()?.work);
    const newest = texts.slice(result + Boolean(isReplaced)).filter(fitsPicture);
    if (playing) return [];
    return newest.length ? newest : texts.filter(fitsPicture).slice(-1);
  }

  function reopen(text) {
    const from = opened?.from ?? [panes[0].count, time];
    restAt(momentOf(text), { text, from });
  }

  function restAt([count, when], reopened = null) {
    playing = false;
    moveTo(when, panes[0], count);
    [opened, isAtRest] = [reopened, true];
    show();
    if (slide.lesson) revealNews();
  }

  /** Return what the reader must do next: answer, play, or continue to the moment of the next text. */
  function openWork(next) {
    if (next.question && isDueQuestion(next)) return questionCard(next);
    if (next.work && !isDone(next)) return element("div", playOnClick(element("div.work", prose(next.work)), toggle), element("p.muted", "Press Play. The text will continue afterward."));
    const way = !opened && element("p", button("button.read-on", () => restAt(next.asked ?? next.at), "Continue"));
    return element("div", next.work && doneLine(next), way);
  }

  const doneLine = (task) => element("p.work.done", `${TICK} ${task.line}`);

  function proofSoFar() {
    const finished = data.slides.slice(0, $("slide").selectedIndex + 1).filter((step) => step.isFinished && step.lesson === slide.lesson);
    return proofLines(finished.flatMap((step) => step.proof));
  }

  function showColumn() {
    const next = barrier();
    const texts = slide.passages.filter((passage) => passage.isRevealed && passage.line);
    const fitting = unfoldedTexts(texts);
    const unfolded = texts.filter((text) => fitting.includes(text) || (text.text && slide.hasSliders));
    panes[0].band.hidden = isDeciding() || unfolded.some((text) => !text.work) || (!!next?.isReached && panes[0].count === next.asked[0]);
    const state = [stage(), slide.passages.indexOf(next), next?.isReached, isDone(next), !opened, ...unfolded.map((text) => texts.indexOf(text))].join();
    if (state === columnState) return;
    columnState = state;
    slide.isFinished = !next;
    for (const text of texts) {
      const resultSign = text.answer === text.correct ? TICK : CROSS;
      Object.assign(text, { sign: text.text ? NARRATION : resultSign, isLocked: isDeciding() && !fitsPicture(text) });
    }
    const sections = unfolded.map((text) => {
      if (text.question) return answerCard(text);
      return text.work ? doneLine(text) : element("div.narration", prose(text.text));
    });
    const way = opened ? element("p", button("button.read-on", () => restAt(opened.from), "Return")) : "";
    const hadFocus = textCard.contains(document.activeElement);
    const lines = foldedLines(texts.filter((text) => !unfolded.includes(text)), reopen);
    textCard.replaceChildren(lines, ...sections, way, next ? openWork(next) : "", panes[0].band, proofSoFar());
    if (hadFocus) (textCard.querySelector(".read-on") ?? textCard).focus({ preventScroll: true });
  }

  // Choices. Each choice is a slide of its own, which begins at its fork.

  /** The slide, the fork and the label of each choice that has led to the current slide. */
  let trail = [];
  let chooser, offered;

  /** Return a positive number if the fork is ahead, 0 if the reader is at it, and a negative number after it. */
  const distance = ({ at: [count, when] }) => count - panes[0].count || when - time;
  /** Other branches could give away an answer, so an open question hides all forks. */
  const forks = () => (question() ? [] : slide.forks);
  const forkHere = () => forks().find((fork) => !distance(fork));
  const forkAhead = () => forks().find((fork) => distance(fork) > 0);

  /** Pause at a fork of the current slide, or of the slide before it, and offer its choices. */
  function offer(fork) {
    if (!slide.forks.includes(fork)) showSlide(trail.pop()[0]);
    go(fork.at[1], panes[0], fork.at[0]);
    // A page in a frame must neither scroll the page around it nor take the focus from it.
    if (document.hasFocus()) focusBesideRing(chooser.querySelector("button"));
  }

  function choose(fork, label, chosen) {
    if (chosen) {
      trail.push([slide, fork, label]);
      showSlide(chosen);
    }
    if (chosen || time < slide.duration || panes[0].count < panes[0].times.length - 1) play();
    showChooser();
    focusBesideRing($("play"));
  }

  function focusBesideRing(control) {
    control.focus({ preventScroll: true });
    panes[0].boards.diagram.canvas.scrollIntoView({ block: "nearest" });
  }

  function showChooser() {
    const here = !playing && forkHere();
    const passed = forks().findLast((fork) => distance(fork) <= 0);
    const [from, fork, label] = passed ? [slide, passed, passed.label] : (trail.at(-1) ?? []);
    const state = here ? here.choices : fork;
    chooser.hidden = !state;
    if (!state || state === offered) return;
    offered = state;
    const when = timeText(from.start - slide.start + fork.at[1], false);
    const line = element("p", element("span", here ? element("b", `Choose what happens at ${when}.`) : `At ${when}: ${label}`));
    const earlier = here && (forks().findLast((one) => distance(one) < 0) ?? trail.at(-1)?.[1]);
    if (!here) line.append(button("button.again", () => offer(fork), "Choose again"));
    const buttons = here ? [[label], ...fork.choices].map((choice) => button("button", () => choose(fork, ...choice), choice[0])) : [];
    if (earlier) buttons.push(button("button.again", () => offer(earlier), "Previous choice"));
    chooser.replaceChildren(line, ...(here ? [element("div.choices", ...buttons)] : []));
  }

  // Playback

  let frames = 0;
  /** During playback, each frame updates the diagram and only one of the four other parts, so that it is fast. */
  const isDue = (part) => isStill() || frames % 4 === part;

  /** Go to a time. `pane` shows the state after `count` events, because several events can have one time. */
  function moveTo(at, pane, count) {
    const [last, end] = limit();
    if (isDeciding()) [at, pane, count] = [end, panes[0], last];
    time = clamp(at, 0, end);
    isOnEvent = isAtRest = false;
    holdUntil = 0;
    for (const one of panes) one.count = one === pane && at <= end ? count : one.countAt(time);
    panes[0].count = Math.min(panes[0].count, last);
    opened = null;
    revealReachedPassages();
    followCaptions();
    const open = question();
    if (!open || time < end || panes[0].count < last) return;
    [playing, isAtRest] = [false, true];
    if (open.answer === undefined && open.isReached) return;
    open[open.answer === undefined ? "isReached" : "isRevealed"] = true;
    moveTo(time, panes[0], panes[0].count);
    isAtRest = true;
    showStory();
    queueMicrotask(revealNews); // By then, the caller has shown this moment.
  }

  function go(at, pane, count, isEvent = false) {
    playing = false;
    moveTo(at, pane, count);
    [isOnEvent, hasPassedEvents, hasJumped] = [isEvent, false, true];
    show();
  }

  /** Go to the next or the previous event of any branch. With `least`, skip less important events. With `onlyVisible`, go by whole steps. */
  function step(direction, least = 0, onlyVisible = false) {
    if (direction < 0 && trail.length && !panes[0].count) return offer(trail.at(-1)[1]);
    if (isDeciding()) return;
    const earlier = direction < 0 && slide.stops[stopNumber - 1];
    if (earlier && isAt(earlier.at)) return restAtCaption(stopNumber - 1);
    for (;;) {
      const fork = direction > 0 && forkAhead();
      if (fork && fork.at[0] === panes[0].count) return offer(fork);
      if (direction > 0 && nextCaption()?.at[0] === panes[0].count) return restAtCaption(stopNumber + 1);
      const before = panes.map((pane) => pane.count);
      const ahead = panes.map((pane) => (direction > 0 ? pane.times[pane.count + 1] : pane.count ? pane.times[pane.count] : undefined));
      const at = direction * Math.min(...ahead.map((value) => direction * value).filter((value) => !isNaN(value)));
      if (!isFinite(at) || (direction > 0 && (at > limit()[1] || before[0] >= limit()[0]))) return go(direction > 0 ? limit()[1] : 0, ...(direction > 0 ? [] : [panes[0], 0]));
      const counts = before.map((count, i) => count + (ahead[i] === at ? direction : 0));
      playing = false;
      moveTo(Math.max(...panes.map((pane, i) => pane.times[counts[i]])), panes[0], counts[0]);
      panes.forEach((pane, i) => (pane.count = counts[i]));
      [isOnEvent, hasPassedEvents] = [true, onlyVisible];
      if (forkHere()) return offer(forkHere());
      if (captionHere() && isAt(captionHere().at)) return restAtCaption(stopNumber);
      if (panes.some((pane, i) => pane.times[counts[i]] === time && pane.levels[counts[i]] >= least && (!onlyVisible || pane.isAtStep))) return show();
    }
  }

  function play() {
    if (nextCaption() && isAt(nextCaption().at)) return restAtCaption(stopNumber + 1);
    const [last, end] = limit();
    if (time >= end && panes[0].count >= Math.min(last, panes[0].times.length - 1)) {
      // The focus must not land on an answer, because the next Space would give it.
      if (question()) {
        textCard.querySelector(".choices")?.focus({ preventScroll: true });
        return revealNews();
      }
      stopNumber = -1;
      moveTo(0, panes[0], 0);
      if (forkHere()) return offer(forkHere());
      if (captionHere()) return restAtCaption(stopNumber);
    }
    show();
    playing = true;
    write($("play"), "Pause");
    frameAt = performance.now();
    cancelAnimationFrame(request);
    request = requestAnimationFrame(frame);
  }

  function playInView() {
    panes[0].reveal();
    play();
  }

  /** Show what a step to this wave shows, for as long as `auto_pause_s` in raftviz/core/session/auto_pauses.py says. */
  function beginHold(now) {
    [isOnEvent, hasPassedEvents, holdUntil] = [true, true, Infinity];
    show();
    const [wordsPerSecond, glance, least, silent] = data.reading;
    const { waves, caption, sentence } = panes[0];
    const text = caption ? `${texts[caption.sentence]} ${texts[caption.others]}` : sentence.textContent;
    const words = waves ? text.trim().split(" ").length : 0;
    const end = nextHold()?.[1] ?? slide.duration;
    let seconds = glance + words / wordsPerSecond;
    for (let at = time; at < end && seconds > least; seconds -= 0.02) at += 20000 * valueAt(slide.auto, at);
    holdUntil = now + 1000 * (words ? Math.max(least, seconds) : silent);
  }

  function frame() {
    if (!playing) return;
    const now = performance.now();
    if (now < holdUntil && hasHolds()) {
      frameAt = now;
      if (panes[0].isMoving) show();
      request = requestAnimationFrame(frame);
      return;
    }
    let at = time;
    // The speed can change quickly, so advance in small steps.
    for (let left = Math.min(now - frameAt, 250); left > 0; left -= 20) {
      at += 1000 * Math.min(left, 20) * (+$("speed").value || valueAt(slide.auto, at));
    }
    frameAt = now;
    frames++;
    const stops = panes.flatMap((pane) => pane.violations.filter((one) => one.stops).map(({ at: [count, when] }) => [when, pane, count]));
    const ahead = question() ? [] : stops.filter(([, pane, count]) => count > pane.count);
    const next = barrier()?.at ?? nextCaption()?.at;
    if (next) ahead.push([Math.min(next[1], slide.duration), panes[0], next[0]]);
    const stop = ahead.filter(([when]) => when <= at).sort((a, b) => a[0] - b[0] || a[2] - b[2])[0];
    const fork = forkAhead();
    const hold = nextHold();
    if (hold && hold[1] <= at && hold[0] < Math.min(stop?.[2] ?? Infinity, fork ? fork.at[0] : Infinity)) {
      moveTo(hold[1], panes[0], hold[0]);
      if (playing) beginHold(now);
      else show();
      request = requestAnimationFrame(frame);
      return;
    }
    if (fork && fork.at[1] <= at && !(stop && stop[2] <= fork.at[0])) return offer(fork);
    moveTo(...(stop || [at]));
    if (stop || time >= slide.duration) [playing, isAtRest] = [false, true];
    show();
    if (!playing && next) revealNews();
    request = requestAnimationFrame(frame);
  }

  function show() {
    const now = performance.now();
    for (const pane of panes) pane.show(now);
    hasJumped = false;
    if (slide.lesson) showColumn();
    write(captionLine, texts[captionHere()?.sentence ?? 0]);
    cancelAnimationFrame(restRequest);
    if (!playing && panes.some((pane) => pane.isMoving)) restRequest = requestAnimationFrame(show);
    if (!isDue(3)) return;
    showChooser();
    write($("time"), timeText(time, true));
    const isOver = !question() && time >= slide.duration && time > 0 && !forkHere() && !nextCaption();
    write($("play"), playing ? "Pause" : isOver ? "Replay" : "Play");
    $("position").value = time;
    if (playing) $("tip").hidden = true;
    else $("position").setAttribute("aria-valuetext", $("time").textContent);
  }

  function resize() {
    applyTheme();
    if (ownStage) return; // The hidden run has no size.
    for (const pane of panes) pane.resize();
    show();
    showLegend();
  }

  function showLegend() {
    if (!$("legend").open) return;
    const known = data.legend.filter(([firstSlide]) => firstSlide <= $("slide").selectedIndex);
    const rows = known.flatMap(([, group, title, words, spots, size], at) => {
      const board = new Board(title);
      board.resize(...size, size[0]);
      board.canvas.style.width = `${size[0]}px`;
      board.clear();
      for (const spot of spots) board.put(...spot);
      const row = element("p", board.canvas, element("span", element("b", title), words));
      return group === known[at - 1]?.[1] ? [row] : [element("h2", group), row];
    });
    $("legend").lastElementChild.replaceChildren(...rows);
  }

  function open(number) {
    $("slide").selectedIndex = number = clamp(number, 0, data.slides.length - 1);
    trail = [];
    showSlide(data.slides[number]);
    if (data.slides.length > 1) rememberSlide(number);
  }

  /** Put the slide's number into the address, so that a reload or a link leads to this slide. */
  function rememberSlide(number) {
    try {
      history.replaceState(null, "", `#${number + 1}`);
    } catch {
      // Some frames forbid this. After a reload, the page then begins again.
    }
  }
  const openAddressedSlide = () => open((parseInt(location.hash.slice(1)) || 1) - 1);

  /** On a phone, a text that grows pushes the playing cluster down. */
  const textObserver = new ResizeObserver(() => playing && panes[0].reveal());

  function showSlide(shown) {
    slide = shown;
    ownStage?.stop();
    offered = columnState = ownStage = null;
    chooser = element("section.card.chooser");
    chooser.setAttribute("aria-label", "Choices");
    chooser.setAttribute("aria-live", "polite");
    panes = slide.panes.map((pane) => new Pane(pane));
    textCard = Object.assign(element("section.card.story"), { tabIndex: -1 });
    textCard.setAttribute("aria-live", "polite");
    textObserver.disconnect();
    if (slide.lesson) textObserver.observe(textCard);
    captionLine = element("p.talk-caption");
    stopNumber = -1;
    const [only, other] = panes;
    const column = (...parts) => element("div.column", ...parts);
    const whole = ({ parts, cards, allWell }) => column(parts.cluster, parts.chapters, element("div.cards", ...cards.toReversed(), allWell), parts.timeline);
    const { cluster, timeline, chapters } = only.parts;
    const parts = other ? [...panes.flatMap((pane) => pane.bugCards), textCard, ...panes.map(whole)] : [column(cluster, timeline), column(chooser, ...only.bugCards, textCard, ...only.cards.toReversed(), chapters)];
    Object.assign($("main"), { className: other ? "pair" : slide.hasCluster ? "" : "alone" }).replaceChildren(...parts);
    write($("title"), slide.title);
    $("controls").hidden = $("legend").hidden = !slide.hasCluster;
    $("position").max = slide.duration;
    for (const control of $("controls").children) control.disabled = only.times.length < 2 && !slide.duration && slide.stops.length < 2;
    playing = false;
    moveTo(0, only, 0);
    showStory();
    resize();
    if (slide.case || slide.fix) showOwnView();
    else if (question() && unseenStory(question())) playOwnStory(question());
    else revealNews();
  }

  const toggle = () => (playing ? go(time, panes[0], panes[0].count) : playInView());
  const turn = (change) => data.slides[$("slide").selectedIndex + change] && open($("slide").selectedIndex + change);
  const faster = (change) => {
    const speed = $("speed");
    const current = speed.selectedIndex || 1 + data.speeds.findIndex(([, value]) => value >= valueAt(slide.auto, time));
    speed.selectedIndex = clamp(current + change, 1, data.speeds.length);
  };
  const keys = {
    " ": toggle,
    ArrowRight: (event) => step(1, event.shiftKey ? levels.CHANGE : 0),
    ArrowLeft: (event) => step(-1, event.shiftKey ? levels.CHANGE : 0),
    Home: () => (trail.length ? turn(0) : go(0, panes[0], 0)),
    End: () => go(Infinity),
    "+": () => faster(1),
    "-": () => faster(-1),
    ...(data.slides.length > 1 && { PageDown: () => turn(1), PageUp: () => turn(-1) }),
  };
  addEventListener("keydown", (event) => {
    const isTheirs = event.target.matches(event.key === " " ? "button:not(#controls *, #slides *), summary, select, [type=text]" : "select, [type=text]");
    if (isTheirs || event.ctrlKey || event.altKey || event.metaKey || !Object.hasOwn(keys, event.key)) return;
    if (ownStage && !event.key.startsWith("Page")) return;
    event.preventDefault();
    keys[event.key](event);
  });
  // Firefox clicks the button with the focus when Space is released, even if the key was handled.
  $("controls").onkeyup = $("slides").onkeyup = (event) => event.key === " " && event.target.matches("button") && event.preventDefault();
  $("play").onclick = toggle;
  $("home").onclick = keys.Home;
  const stepInView = (direction) => (event) => {
    panes[0].reveal();
    step(direction, event.shiftKey ? levels.CHANGE : 0, true);
  };
  $("back").onclick = stepInView(-1);
  $("step").onclick = stepInView(1);
  $("position").oninput = () => go(+$("position").value);
  $("help").onclick = () => {
    $("about").open = $("legend").open = true;
    $("about").scrollIntoView();
  };
  $("legend").ontoggle = showLegend;
  $("slide").onchange = () => turn(0);
  $("previous-slide").onclick = () => turn(-1);
  $("next-slide").onclick = () => turn(1);
  // A browser can have saved this page while it played. So replace everything that the script has added.
  $("about").open = $("legend").open = $("glossary").open = false;
  $("glossary").hidden = !data.glossary.length;
  $("glossary").lastElementChild.replaceChildren(...data.glossary.map(([word, meaning]) => element("p", element("b", `${word}: `), meaning)));
  $("tip").hidden = true;
  $("speed").replaceChildren(...[["Auto", 0], ...data.speeds].map((speed) => new Option(...speed)));
  $("slide").replaceChildren(...data.slides.map(({ title }, at) => new Option(`${at + 1}. ${title}`)));
  $("slides").hidden = data.slides.length < 2;
  addEventListener("scroll", () => ($("tip").hidden = true));

  showPage();
  openAddressedSlide();
  onhashchange = openAddressedSlide;
  onresize = resize;
  darkness.onchange = () => (slide.case || slide.fix ? showSlide(slide) : resize());
  // A frame, as in a notebook, can get its first size after this script has run. Chromium then sends no resize event.
  if (!$("page").clientWidth) {
    const observer = new ResizeObserver(() => $("page").clientWidth && (observer.disconnect(), resize()));
    observer.observe($("page"));
  }
  if (!slide.passages.length && !slide.stops.length && !ownStage && !stillness.matches && !forkHere()) play();
})();
