// Runs before the first paint. Without this attribute the style sheet shows a notice that the
// host blocks scripts; the deferred page script would let that notice flash.

const { dataset } = document.documentElement;
dataset.scripts = "loading";
document.addEventListener("DOMContentLoaded", () => {
  if (dataset.scripts === "loading") dataset.scripts = "failed"; // the page script has not run
});
