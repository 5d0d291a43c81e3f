// The script of every page of the site and of the zip.

import { startPage } from "./course.js";

startPage();
