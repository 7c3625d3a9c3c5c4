/** Node's own `import`. That of the test runner would first transform every module of a build. */
module.exports = (path) => import(path);
