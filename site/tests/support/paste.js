// Puts a long text into an editor at once. In Chromium, fill() types each line by itself, which
// takes minutes for thousands of lines.

/**
 * Replaces an editor's text with one input event, as a paste does.
 * @param {import("@playwright/test").Locator} editor
 * @param {string} text
 */
export function paste(editor, text) {
  return editor.evaluate((textarea, value) => {
    textarea.value = value;
    textarea.dispatchEvent(new Event("input", { bubbles: true }));
  }, text);
}
