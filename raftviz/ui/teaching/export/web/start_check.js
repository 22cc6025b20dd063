// Runs before the browser reads the body. It is stored in an address, where editors do not indent it.
// The security policy blocks the page's own script if a single space in that script has changed.
addEventListener("DOMContentLoaded", () => {
  if (typeof unpackData === "undefined" && ![...document.scripts].some((script) => script.text.length === $length)) {
    document.body.textContent =
      "This page can't start because its file changed after raftviz saved it. It may have been edited or only " +
      "partly downloaded. Download the original again, or ask its author for a new copy.";
  }
});

// Hide the advice for a page that cannot start, unless the start fails. showPage replaces these styles.
const loadingStyles = new CSSStyleSheet();
loadingStyles.replaceSync('#fallback, #page { display: none } body::before { content: "Loading\u2026" }');
document.adoptedStyleSheets = [loadingStyles];
const showAdvice = () => loadingStyles.replaceSync("");
addEventListener("error", showAdvice);
addEventListener("unhandledrejection", showAdvice);
addEventListener("DOMContentLoaded", () => typeof unpackData === "undefined" && showAdvice());
