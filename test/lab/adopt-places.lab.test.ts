/** Members with data and WAL directories in different locations. */
import { inTurn } from "../support/sample.js";
import { adoptEach } from "./adopt-each.js";
import { places } from "./rows.js";

adoptEach(places, inTurn("lab/adopt-places", Object.keys(places)));
