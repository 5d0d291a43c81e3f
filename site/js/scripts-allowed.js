// Runs before the first paint. Without this attribute the style sheet shows a notice that the
// host blocks scripts; the deferred page script would let that notice flash.

document.documentElement.dataset.scripts = "allowed";
