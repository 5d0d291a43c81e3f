// What WordPress puts out, which the tests cannot run because it needs a database. It is as seen
// from WordPress's own filters of a post's content at 6.1.

import { copyOf, filesOf } from "./ways.js";

/** @import { Build } from "./deploy.js" */

/**
 * A post with the example's block among its paragraphs: the filters of a post's content take the
 * comments of blocks out, and leave a block Custom HTML as it is.
 * @param {string} block
 */
export const post = (block) => `<!DOCTYPE html>
<html lang="en-US">
<head>
<meta charset="UTF-8" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<title>What if the answer is lost? &#8211; Logs for beginners</title>
<style id='global-styles-inline-css'>
:where(.is-layout-flow) > * + * { margin-block-start: 24px; }
.is-layout-constrained > * { max-width: 620px; margin-left: auto; margin-right: auto; }
</style>
</head>
<body class="post-template-default single single-post wp-embed-responsive">
<div class="wp-site-blocks"><main class="wp-block-group">
<div class="entry-content wp-block-post-content is-layout-constrained">

<p>A producer that got no answer sends its batch again &#8212; what then?</p>



${block.trim()}



<p>Then it goes on with the next one.</p>

</div>
</main></div>
</body>
</html>
`;

/**
 * Fills in what an example leaves open: where its files are, and their integrity.
 * @param {Build} files
 * @param {string} at
 * @param {string} integrity
 * @returns {Build}
 */
export function filledIn(files, at, integrity) {
  return new Map([...files].map(([name, bytes]) => [name, /\.html$/.test(name)
    ? Buffer.from(bytes.toString().replaceAll("https://files.example/", at)
      .replaceAll("sha384-…", integrity))
    : bytes]));
}

/**
 * The example for WordPress, as a post.
 * @returns {Build}
 */
export function blog() {
  const block = filesOf(copyOf("wordpress")).get("block.html");
  return new Map([["2026/lost/index.html", Buffer.from(post(String(block)))]]);
}
