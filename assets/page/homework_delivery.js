// Gets the student's file out of the page, and warns where the browser does not keep answers.
// A page cannot find out whether a download has happened, and a frame can block it without an error.
const Delivery = (() => {
  const isFramed = top !== self;
  /** Whether the browser is Safari, or another browser with its engine, as on an iPad. */
  const isWebKit = navigator.vendor.startsWith("Apple");

  function isInForeignFrame() {
    try {
      return !top.location.href;
    } catch {
      return true;
    }
  }

  /** Show the warnings that apply to this browser. */
  function warnAboutStorage() {
    $("seven-days").hidden = !isWebKit;
    $("in-frame").hidden = !isInForeignFrame();
    $("own-tab").href = location.href;
    $("own-tab").hidden = !/^https?:$/.test(location.protocol);
  }

  /** Return the other ways to hand in a file, which work where a download does not. */
  function otherWays({ name, text }) {
    const field = Object.assign(element("textarea"), { value: text, readOnly: true, ariaLabel: "The text of your file" });
    const result = Object.assign(element("p"), { role: "status" });
    const copy = () => {
      field.select();
      // Unlike navigator.clipboard, this needs no permission from the page around a frame.
      result.textContent = document.execCommand("copy") ? "The text was copied." : "Select the whole text, and copy it yourself.";
    };
    const files = [new File([text], `${name}.txt`, { type: "text/plain" })]; // Browsers share only known kinds of files.
    const share = () =>
      navigator.share({ files }).catch((error) => {
        if (error.name !== "AbortError") result.textContent = "This browser cannot share the file here. Copy its text instead.";
      });
    const ways = element(
      "details",
      element("summary", "If no file was saved"),
      element("p", "Copy this text, paste it unchanged into a plain text file, and upload that file."),
      field,
      element("div.buttons", button("button.copy", copy, "Copy the text"), navigator.canShare?.({ files }) && button("button.share", share, "Share as a file")),
      result,
    );
    return Object.assign(ways, { id: "other-ways", open: isFramed });
  }

  /** Add the local time to a file's name. A browser would rename a second file with the same name, and not tell the page. */
  function withTime(name) {
    const now = new Date();
    const time = new Date(now - now.getTimezoneOffset() * 60000).toISOString().slice(0, 19);
    return name.replace(/(?=\.[^.]*$)/, `-${time.replaceAll(":", "").replace("T", "-")}`);
  }

  /** Try to download a file, and write what the student must do next into the element `status`. */
  function offer({ name, text }, status) {
    const file = { name: withTime(name), text };
    const href = URL.createObjectURL(new Blob([file.text], { type: "application/octet-stream" }));
    Object.assign(element("a"), { href, download: file.name }).click();
    const doubt = isFramed ? "The page around this homework may block downloads. " : "";
    status.replaceChildren(`${doubt}If your browser has saved `, element("b", file.name), ", upload it to your course. Do not edit it.");
    $("other-ways")?.remove();
    status.after(otherWays(file));
  }

  return { warnAboutStorage, offer };
})();
