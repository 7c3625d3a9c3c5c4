/** Members that are started in different ways. */
import { adoptEach } from "./adopt-each.js";
import { starts } from "./rows.js";

adoptEach(starts);
