// Plays the motions that raftviz has listed for a picture. raftviz/ui/stage/motion says what their values mean.
// This script only interpolates: it decides neither what moves nor how.
class Motions {
  constructor({ gestures, cuts, starts }) {
    Object.assign(this, { gestures, cuts, starts, running: [], hidden: new Set(), actors: new Map() });
  }

  /** Start the motions of the events after `from`, up to `to`. `MotionPlayer` in raftviz does the same. */
  start(from, to, now) {
    this.advance(now);
    for (let count = from + 1; count <= to; count++) {
      if (this.cuts[count]) this.stop();
      for (const [claims, actors, duration, yields] of this.starts[count] ?? []) {
        const others = this.running.filter((motion) => !motion.claims.some((id) => claims.includes(id)));
        if (others.length === this.running.length || !yields) this.running = [...others, { claims, actors, since: now, until: now + duration }];
      }
    }
  }

  stop() {
    this.running = [];
  }

  /** Go to a real time. Find the pieces to leave out, and the actors of each anchor in their poses. */
  advance(now) {
    this.running = this.running.filter(({ until }) => now < until);
    this.hidden = new Set(this.running.flatMap(({ claims }) => claims));
    this.actors = new Map();
    for (const { actors, since } of this.running) {
      for (const [anchor, gesture, symbol, delay, ...places] of actors) {
        this.actors.set(anchor, [...(this.actors.get(anchor) ?? []), [symbol, this.pose(gesture, now - since - delay), places]]);
      }
    }
  }

  pose(gesture, age) {
    const values = {};
    for (const [field, start, end, first, last, easing] of this.gestures[gesture]) {
      if (field in values && age < start) continue;
      const place = Math.max(0, Math.min(1, (age - start) / (end - start))) * (easing.length - 1);
      const [low, high] = [easing[Math.floor(place)], easing[Math.ceil(place)]];
      values[field] = first + (last - first) * (low + (high - low) * (place % 1));
    }
    return { ...data.motion.rest, ...values };
  }

  /** Paint the actors of an anchor, which has this symbol and position. */
  paint(board, id, anchor, x, y) {
    const { context, scale } = board;
    const boxOf = (symbol) => data.symbols[symbol].slice(0, 4);
    const centerOf = ([left, top, width, height]) => [left + width / 2, top + height / 2];
    for (const [own, pose, [atX, atY, wayX, wayY, asideX, asideY, ...window]] of this.actors.get(id) ?? []) {
      const [symbol, [anchorX, anchorY]] = [own || anchor, anchor ? centerOf(boxOf(anchor)) : [0, 0]];
      const [restX, restY, box] = [x + anchorX + atX, y + anchorY + atY, boxOf(symbol)];
      const [left, top, width, height] = window.length ? window : [-box[2] / 2, -box[3] / 2, box[2], box[3]];
      const [across, down] = [(part) => Math.round((restX + left + part * width) * scale), (part) => Math.round((restY + top + part * height) * scale)];
      context.save();
      context.beginPath();
      if (pose.spread === data.motion.rest.spread) context.rect(across(pose.left), down(pose.top), across(pose.right) - across(pose.left), down(pose.bottom) - down(pose.top));
      else context.arc((restX + wayX) * scale, (restY + wayY) * scale, pose.spread * width * scale, 0, 2 * Math.PI);
      context.clip();
      const [nowX, nowY] = [restX + pose.way * wayX + pose.aside * asideX, restY + pose.way * wayY + pose.aside * asideY];
      context.globalAlpha = Math.max(0, Math.min(1, pose.opacity));
      context.translate(nowX * scale, nowY * scale);
      context.rotate((pose.turn * Math.PI) / 180);
      context.scale(pose.scale, pose.scale);
      context.translate(-nowX * scale, -nowY * scale);
      board.stamp(symbol, nowX - centerOf(box)[0], nowY - centerOf(box)[1]);
      context.restore();
    }
  }
}
