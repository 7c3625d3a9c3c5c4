/** Members with data and WAL directories in different locations. */
import { adoptEach } from "./adopt-each.js";
import { places } from "./rows.js";

adoptEach(places, "everything below `/opt/etcd` (`bin`, `cfg`, `data`, `ssl`)");
