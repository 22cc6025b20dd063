// The security policy blocks the page's script if a single space in it has changed. This check is stored in an
// address, where editors do not indent it. It runs after the browser has read the whole page.
if (typeof unpackData === "undefined" && ![...document.scripts].some((script) => script.text.length === $length)) {
  document.body.textContent =
    "This page cannot start, because its file was changed after raftviz saved it, for example by an editor or an " +
    "incomplete download. Download the original file again, or ask its author for it.";
}
