/** Members that are reached in different ways. */
import { adoptEach } from "./adopt-each.js";
import { urls } from "./rows.js";

adoptEach(urls);
