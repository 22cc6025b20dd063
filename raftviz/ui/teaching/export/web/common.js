// What all pages need: their data, elements, texts, and the painting of symbols. It precedes the script of each page.
// Texts are only ever added as text nodes, never as HTML.
// All scripts and styles must be ASCII, because a web server can name any encoding for the page.
"use strict";
const $ = (id) => document.getElementById(id);
const bytes = (text) => {
  const binary = atob(text);
  const result = new Uint8Array(binary.length);
  for (let i = 0; i < binary.length; i++) result[i] = binary.charCodeAt(i);
  return result;
};

/** What raftviz has prepared for this page. */
const data = {};

async function unpackData() {
  const unpacked = new Blob([bytes($("data").textContent)]).stream().pipeThrough(new DecompressionStream("deflate"));
  Object.assign(data, await new Response(unpacked).json());
}

function showPage() {
  // The security policy of the page allows no style element, so the script adds the styles.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync($("style").textContent);
  document.adoptedStyleSheets = [sheet];
  $("page").hidden = false;
}

function element(name, ...children) {
  const [tag, ...classes] = name.split(".");
  const made = document.createElement(tag);
  made.classList.add(...classes);
  made.append(...children.filter(Boolean));
  return made;
}
const button = (name, run, ...children) => Object.assign(element(name, ...children), { onclick: run });
/** The second tap of a double tap must not press the button that has taken the place of the first one. */
const onFirstTap = (run) => (event) => event.detail !== 2 && run();

/** Return a word of the glossary. A click shows its meaning after it. */
function glossaryWord(meaning, ...contents) {
  const explanation = Object.assign(element("span.meaning", meaning), { hidden: true });
  const toggle = () => {
    explanation.hidden = !explanation.hidden;
    word.setAttribute("aria-expanded", !explanation.hidden);
  };
  const word = button("button.word", toggle, ...contents.map(prose));
  return element("span", word, explanation);
}

function prose(tree) {
  if (typeof tree === "string") return tree;
  const [tag, ...contents] = tree;
  if (tag === "word") return glossaryWord(...contents);
  if (tag === "ol") return Object.assign(element("ol", ...contents.slice(1).map(prose)), { start: contents[0] });
  if (tag === "chart") return chartCanvas(...contents);
  if (tag !== "picture") return element(tag, ...contents.map(prose));
  const canvas = element("canvas", contents[1]);
  createImageBitmap(new Blob([bytes(contents[0])])).then((image) => {
    Object.assign(canvas, { width: image.width, height: image.height }).getContext("2d").drawImage(image, 0, 0);
  });
  return canvas;
}

/** Show the panels from raftviz/ui/teaching/export/page_panels.py in an element. An open one stays open. */
function showPanels(node, panels) {
  const open = Boolean(node.querySelector("[open]"));
  node.replaceChildren(...panels.map(prose));
  for (const details of node.querySelectorAll("details")) details.open = open;
  if (panels.length) queueMicrotask(markCutOff); // By then, the caller has placed the panels.
}

/** Give a hint to each picture or table that is wider than its place, because a phone has no scroll bars. */
function markCutOff() {
  for (const view of document.querySelectorAll(".view, .panel")) view.classList.toggle("cut-off", view.scrollWidth > view.clientWidth + 1);
}
addEventListener("resize", markCutOff);
addEventListener("toggle", markCutOff, true);

const darkness = matchMedia("(prefers-color-scheme: dark)");
const stillness = matchMedia("(prefers-reduced-motion: reduce)");
const theme = () => data.themes[+darkness.matches];
/** The font with which raftviz has placed the texts. If the reader lacks it, a wide font is narrowed to the same widths. */
const fontFamilies = () => `${JSON.stringify(data.family)}, "DejaVu Sans", Verdana, system-ui, sans-serif`;
const paths = [];

function applyTheme() {
  const { style } = document.documentElement;
  for (const [name, color] of Object.entries(theme())) style.setProperty(`--${name}`, color);
  for (const [name, size] of Object.entries(data.sizes)) style.setProperty(`--${name}`, `${size}px`);
}

function newCanvas(width, height) {
  return Object.assign(document.createElement("canvas"), { width, height }).getContext("2d");
}

function brush(context, fill) {
  if (typeof fill === "string") return fill;
  const tile = Object.assign(newCanvas(8, 8), { fillStyle: fill[0] });
  tile.fill(new Path2D(fill[1]));
  return context.createPattern(tile.canvas, "repeat");
}

function paintPart(context, [style, shape, x, y, width], numbers) {
  const { fill, dashes, font, ...line } = data.styles[style];
  context.save();
  Object.assign(context, line).setLineDash(dashes);
  if (typeof shape === "string") {
    // The reader's font can differ from the font with which raftviz has placed the text.
    context.font = `${font} ${fontFamilies()}`;
    context.fillStyle = line.strokeStyle;
    context.textAlign = "center";
    context.fillText(shape.replace(/\d+/g, (old) => numbers?.[old] ?? old), x + width / 2, y, width + 0.5);
  } else {
    const path = (paths[shape] ??= new Path2D(data.paths[shape]));
    if (fill) Object.assign(context, { fillStyle: brush(context, fill) }).fill(path, "evenodd");
    if (line.strokeStyle) context.stroke(path);
  }
  context.restore();
}

/** Return a still picture. Each spot is a symbol and its position. */
function paintedCanvas(size, spots, words) {
  const scale = Math.min(3, 1.5 * devicePixelRatio);
  const context = newCanvas(...size.map((length) => Math.round(length * scale)));
  context.fillStyle = theme().surface;
  context.fillRect(0, 0, context.canvas.width, context.canvas.height);
  for (const [symbol, x, y] of spots) {
    const [light, dark, numbers] = data.symbols[symbol].slice(5);
    context.setTransform(scale, 0, 0, scale, x * scale, y * scale);
    for (const part of darkness.matches ? dark : light) paintPart(context, data.parts[part], numbers);
  }
  context.canvas.setAttribute("role", "img");
  context.canvas.setAttribute("aria-label", words);
  return context.canvas;
}

const chartCanvas = (words, ...symbols) => paintedCanvas(data.symbols[symbols[0]].slice(2, 4), symbols.map((symbol) => [symbol, 0, 0]), words);

/** Add a full stop to a text that does not end with a punctuation mark. */
const withFullStop = (text) => (/[.?!\u2026\u3002\uff1f\uff01\u0964\u061f]$/.test(text) ? text : `${text}.`);
