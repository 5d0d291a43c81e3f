// The script of most pages of the site and of the zip.

import { startPage } from "./course.js";

startPage();
