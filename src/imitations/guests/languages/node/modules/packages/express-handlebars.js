/* The `express-handlebars` package: Handlebars views with layouts and partials. */
const fs = require('./fs');
const { extname, join } = require('./path');
const Handlebars = require('./handlebars');

const read = (path) => fs.readFileSync(path, 'utf8');

/** Returns the templates under a folder, each with its path minus the extension. */
const partialsIn = (folder, ending, start = '') =>
  (fs.existsSync(folder) ? fs.readdirSync(folder) : []).flatMap((name) => {
    const path = join(folder, name);
    if (fs.statSync(path).isDirectory()) return partialsIn(path, ending, `${start}${name}/`);
    return name.endsWith(ending) ? [[start + name.slice(0, -ending.length), read(path)]] : [];
  });

function create(config = {}) {
  const { handlebars = Handlebars, defaultLayout = 'main', extname: given = '.handlebars' } = config;
  const ending = given.replace(/^\.?/, '.');
  const engine = (path, values, done) => {
    const { views = 'views' } = values.settings;
    const { layoutsDir = join(views, 'layouts'), partialsDir = join(views, 'partials') } = config;
    const options = {
      ...config.runtimeOptions,
      helpers: { ...config.helpers, ...values.helpers },
      partials: Object.fromEntries([partialsDir].flat().flatMap((folder) => partialsIn(folder, ending))),
    };
    const body = handlebars.compile(read(path))(values, options);
    const layout = 'layout' in values ? values.layout : defaultLayout;
    if (!layout) return done(null, body);
    const frame = read(join(layoutsDir, extname(layout) ? layout : layout + ending));
    return done(null, handlebars.compile(frame)({ ...values, body }, options));
  };
  return { engine, handlebars };
}

// Before version 6, programs created the engine by calling the package itself.
const engine = (config) => create(config).engine;
module.exports = Object.assign(engine, { create, engine });
