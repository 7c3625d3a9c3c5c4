/** Members with data and WAL directories in different locations. */
import { adoptEach } from "./adopt-each.ts";
import { places } from "./rows.ts";

adoptEach(places);
