import type { Process, Program } from '../../../../simulation/unix';
import { toolName } from '../../../../simulation/unix';
import { ApacheConf, moduleFile } from './conf';

/** Runs `a2enmod`, `a2dismod` or `a2dissite` by creating or removing the file that enables the module or site. */
export function switchModules({ argv: [name = '', ...words], fs }: Process): number {
  const sites = words.map((word) => `/etc/apache2/sites-enabled/${word.replace(/(?:\.conf)?$/, '.conf')}`);
  if (toolName(name) === 'a2dissite') for (const site of sites) if (fs.stat(site, true)) fs.remove(site);
  for (const module of words.flatMap((word) => /^\w+(?=(?:\.load)?$)/.exec(word) ?? [])) {
    const file = moduleFile(module);
    if (toolName(name) === 'a2enmod' && !fs.stat(file, true))
      fs.write(file, `LoadModule ${module}_module /usr/lib/apache2/modules/mod_${module}.so\n`);
    if (toolName(name) === 'a2dismod' && fs.stat(file, true)) fs.remove(file);
  }
  return 0;
}

/**
 * Returns the program for an Apache tool such as `httpd -t` or `apachectl graceful`, or undefined for other commands. A
 * restart only checks the configuration, as the server picks up changes with each request.
 */
export function apacheCommand([name = '', ...words]: readonly string[]): Program | undefined {
  if (/^a2(?:en|dis)mod$/.test(toolName(name))) return switchModules;
  if (!/^(?:apache2|apache2?ctl|httpd)$/.test(toolName(name))) return undefined;
  const [, isTest, isRestart] =
    /^(?:-f \S+ )?(?:(-t|configtest)|(?:-k )?(graceful|restart))(?: -f \S+)?$/.exec(words.join(' ')) ?? [];
  if (!isTest && !isRestart) return undefined;
  return (process) => {
    const { isChecked, mistake } = new ApacheConf(process);
    if (mistake || isTest)
      process.stderr(
        mistake ?? `${isChecked ? '' : "# The simulation doesn't check these files of Apache\n"}Syntax OK\n`,
      );
    return mistake ? 1 : 0;
  };
}
