/* A Spring application's settings and beans. */
const { Refused } = require('./_java/spring-responses');

/** Converts a setting or request parameter to a Java type. Throws `Refused` for an invalid number. */
const typed = (value, type) => {
  if (value === null || value === undefined) return null;
  if (/^(?:int|long|Integer|Long|double|Double)$/.test(type)) {
    if (Number.isNaN(Number(value))) throw new Refused(400);
    return Number(value);
  }
  return /^[bB]oolean$/.test(type) ? value === 'true' || value === true : value;
};

function springContext(java, types) {
  const beans = new Map();

  /**
   * Looks up a setting in the command line, then the environment (also in upper case), then the application's files.
   */
  const property = (name, usual) =>
    java.options[name] ??
    process.env[name] ??
    process.env[name.toUpperCase().replace(/[.-]/g, '_')] ??
    (name in java.settings ? setting(java.settings[name]) : usual);
  /** Replaces each `${name:default}` in a string with the setting's value. */
  const setting = (text) => text.replace(/\$\{([^:}]+):?([^}]*)\}/g, (_, name, usual) => property(name, usual));
  const contextPath = () => property('server.servlet.context-path', '').replace(/\/$/, '');

  /** Returns the single instance of a bean, creating it and injecting its dependencies on first use. */
  function bean(name) {
    const own = java.type(name.replace(/<.*/, ''));
    const type = own.isInterface ? [...types.values()].find((one) => one.interfaces?.includes(own.name)) : own;
    if (beans.has(type)) return beans.get(type);
    if (typeof type !== 'function') java.type(`beans of ${name}`);
    const told = type.told ?? [];
    const maker = told.find(({ kind }) => kind === 'maker');
    const made = new type(...(maker?.types ?? []).map(bean));
    beans.set(type, made);
    for (const { name: field, notes, type: of } of told.filter(({ kind }) => kind === 'field')) {
      if (notes.Value) made[`$${field}`] = typed(setting(notes.Value.value), of);
      else if (notes.Autowired) made[`$${field}`] = bean(of);
    }
    return made;
  }

  /**
   * Returns true if the application's database is certainly unreachable. Spring profiles aren't read, and external
   * hosts are unknown.
   */
  function lacksDatabase() {
    if (!java.settings.jdbc) return false;
    const isOff = ['db', 'defaults'].some((name) => property(`management.health.${name}.enabled`) === 'false');
    const hasMore = property('spring.profiles.active') ?? property('spring.config.import');
    if (isOff || (hasMore && !process.env.SPRING_DATASOURCE_URL)) return false;
    const [, kind, host, port = kind === 'postgresql' ? 5432 : 3306] =
      /^jdbc:(mariadb|mysql|postgresql):\/\/(?!localhost)([\w-]+)(?::(\d+))?\//.exec(
        property('spring.datasource.url'),
      ) ?? [];
    return host !== undefined && 'failure' in ask('server', { host, port, path: '/', body: '' });
  }

  return { property, contextPath, bean, lacksDatabase };
}

module.exports = { springContext, typed };
