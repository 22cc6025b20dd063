// Lets readers of a shared page answer with clicks on servers and entries. Each click presses the button of its choice.

class PictureAnswers {
  /** `board` is the canvas with the ring or with the logs. */
  constructor(board) {
    this.board = board;
    this.begin();
    board.canvas.addEventListener("click", (event) => this.buttonAt(event)?.click());
    board.canvas.addEventListener("pointermove", (event) => board.canvas.classList.toggle("playable", !!this.buttonAt(event)));
  }

  /** Begin a new picture. `buttons` has the button of each server, such as "2", and of each entry, such as "2 5". */
  begin(buttons = new Map()) {
    Object.assign(this, { buttons, boxes: new Map() });
  }

  /** If an object is one of the choices, accept clicks on its first symbol. */
  add(name, symbol, x, y) {
    const choice = this.buttons.get(name);
    if (!choice || this.boxes.has(choice)) return;
    const [left, top, width, height] = data.symbols[symbol];
    this.boxes.set(choice, [x + left, y + top, width, height]);
  }

  /** Outline the choices. An outline is dashed until the reader marks its object. */
  paint() {
    const { context, scale } = this.board;
    for (const [choice, box] of this.boxes) {
      const isMarked = choice.matches(".chosen");
      context.save();
      context.scale(scale, scale);
      Object.assign(context, { strokeStyle: theme().accent, lineWidth: isMarked ? 4 : 2 }).setLineDash(isMarked ? [] : [5, 4]);
      context.beginPath();
      context.roundRect(...box, data.sizes.card_corner);
      context.stroke();
      context.restore();
    }
  }

  buttonAt(event) {
    const [x, y] = this.board.pointOf(event);
    const isInside = ([left, top, width, height]) => left <= x && x <= left + width && top <= y && y <= top + height;
    return [...this.boxes].find(([, box]) => isInside(box))?.[0];
  }
}
