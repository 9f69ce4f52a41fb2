/* Node's `path` module, for Linux paths. */
function normalize(path) {
  const parts = [];
  for (const part of path.split('/')) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (part !== '' && part !== '.' && !(part === '..' && path.startsWith('/'))) parts.push(part);
  }
  return (path.startsWith('/') ? '/' : '') + parts.join('/') || '.';
}

const basename = (path, end = '') => {
  const name = path.replace(/\/+$/, '').replace(/^.*\//, '');
  return end && name.endsWith(end) ? name.slice(0, -end.length) : name;
};

module.exports = {
  sep: '/',
  delimiter: ':',
  normalize,
  basename,
  join: (...parts) => normalize(parts.filter(Boolean).join('/')),
  resolve: (...parts) =>
    normalize(parts.reduce((path, part) => (part.startsWith('/') ? part : `${path}/${part}`), process.cwd())),
  dirname: (path) => path.replace(/\/[^/]*$/, '') || (path.startsWith('/') ? '/' : '.'),
  extname: (path) => /.(\.[^.]*)$/.exec(basename(path))?.[1] ?? '',
  isAbsolute: (path) => path.startsWith('/'),
};
module.exports.posix = module.exports;
