/**
 * Situations of a cluster: the change of the file, and the state of each member. Each one covers a decision of the
 * planner that no other one covers.
 */
export const situations: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  unexpected: {
    "an unexpected member is listed": ["foreign data; level; level; announced", "failed; level; level; cut off, dead"],
    "an unexpected member is removed": [
      "level; cut off, dead; cut off, dead; announced",
      "level; level; cut off, serving; announced",
      "stopped; learner; level; cut off, dead",
    ],
  },
  settings: {
    none: [
      "a hop ahead (leads); level; cut off, serving",
      "level (leads); hung; level",
      "level (leads); disk lost; level",
      "level; announced; foreign data",
    ],
    settings: ["failed; failed", "lagging; level (leads); cut off, serving"],
    "settings, downtime accepted": [
      "level (leads); disk and mark lost; level",
      "level; removed; other file",
      "disk and mark lost; slow learner; level",
      "hung; hung; level",
      "hung",
    ],
  },
  versions: {
    upgrade: [
      "level; level; a hop behind (leads)",
      "a hop ahead; failed; level",
      "level; slow learner; a hop behind (leads)",
    ],
    "upgrade by two hops": [
      "other trust; level (leads); level",
      "stopped; level; level",
      "foreign data; disk and mark lost",
    ],
    downgrade: [
      "other file; level; level",
      "cut off, dead; level; level",
      "level; lagging; a hop ahead",
      "level (leads); removed; level",
      "cut off, serving (leads)",
      "disk lost; other trust; a hop ahead (leads)",
      "a hop ahead (leads)",
    ],
  },
  addresses: {
    "readdress 1": [
      "level (leads); other trust; level",
      "a hop behind; level (leads); cut off, serving",
      "level; other file (leads); failed",
      "disk and mark lost; failed; level",
      "failed",
      "a hop ahead (leads)",
      "a hop behind; disk and mark lost",
      "level; level; removed; announced",
    ],
    "readdress 1, downtime accepted": [
      "hung; lagging",
      "level (leads); level; cut off, dead",
      "level; level; slow learner",
      "failed; level (leads); level",
      "other trust (leads)",
      "level; level; hung; level",
      "failed; foreign data; stopped",
      "cut off, dead; other trust; a hop behind (leads)",
    ],
    "settings and readdress 1": [
      "level (leads); level; removed",
      "other file (leads); level; level",
      "level; level; other file (leads)",
      "hung; level; level",
      "level; foreign data; other configuration (leads)",
      "level; disk and mark lost; hung",
      "a hop ahead; level; cut off, serving",
      "lagging; failed",
      "level; level; announced; stopped",
      "level; failed; announced; level",
    ],
  },
  members: {
    "add 1": ["level (leads); slow learner; level; away", "level (leads); disk lost; level; away"],
    "add 2": ["failed; level; failed; prepared; prepared", "learner; hung; level; prepared; prepared"],
    "move house": [
      "cut off, dead; level; level (leads); away; prepared; prepared",
      "disk lost; level; level; prepared; prepared; prepared",
      "level (leads); level; stopped; prepared; prepared; prepared",
      "disk lost; hung; level; prepared; prepared; prepared",
      "level; cut off, serving; hung; prepared; prepared; prepared",
      "level; level; learner; cut off, serving; prepared; prepared; prepared; prepared",
    ],
    "remove 1": [
      "level; level (leads); level; cut off, dead; level",
      "a hop behind (leads); level; level",
      "foreign data; other trust; level",
    ],
    "remove 2": [
      "removed; level; cut off, dead",
      "stopped; level (leads); cut off, serving",
      "lagging; stopped; level (leads)",
    ],
    "replace 1": [
      "level; level (leads); cut off, dead; away",
      "foreign data; level; level (leads); prepared",
      "disk and mark lost; a hop behind (leads); level; prepared",
      "level (leads); level; cut off, serving; bare",
      "announced; prepared",
      "removed; learner; prepared",
      "level; hung; other file; level (leads); prepared",
    ],
    "settings and remove 1": [
      "hung; level (leads); level",
      "disk and mark lost; level (leads); level",
      "other configuration; a hop ahead (leads); level",
    ],
    "upgrade and add 1": [
      "level (leads); level; removed; prepared",
      "announced; level (leads); lagging; prepared",
      "hung; prepared",
    ],
    "upgrade and replace 1": [
      "level (leads); level; announced; prepared",
      "level; level; cut off, dead; other file; level; prepared",
      "cut off, serving; learner; hung; prepared",
    ],
  },
};
