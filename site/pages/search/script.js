// The script that the search box loads: the search, with one language's index.

import { provide } from "../../embed/load/script-loader.js";
import { startSearch } from "./results.js";

provide(startSearch);
