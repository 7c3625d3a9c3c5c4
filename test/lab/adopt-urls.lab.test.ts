/** Members that are reached in different ways. */
import { adoptEach } from "./adopt-each.ts";
import { urls } from "./rows.ts";

adoptEach(urls);
