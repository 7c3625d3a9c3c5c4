/** Members that are started in different ways. */
import { adoptEach } from "./adopt-each.ts";
import { starts } from "./rows.ts";

adoptEach(starts);
