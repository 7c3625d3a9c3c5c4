/** Members that are started in different ways. */
import { inTurn } from "../support/sample.js";
import { adoptEach } from "./adopt-each.js";
import { starts } from "./rows.js";

adoptEach(starts, inTurn("lab/adopt-starts", Object.keys(starts)));
