/** Each shell's syntax for setting and unsetting a variable, and for evaluating a command's output. */
const shells: Readonly<
  Record<string, { set(name: string, value: string): string; unset(name: string): string; run(line: string): string }>
> = {
  bash: {
    set: (name, value) => `export ${name}="${value}"`,
    unset: (name) => `unset ${name}`,
    run: (line) => `# eval $(${line})`,
  },
  fish: {
    set: (name, value) => `set -gx ${name} "${value}";`,
    unset: (name) => `set -e ${name};`,
    run: (line) => `# eval (${line})`,
  },
  tcsh: {
    set: (name, value) => `setenv ${name} "${value}";`,
    unset: (name) => `unsetenv ${name};`,
    run: (line) => `# eval \`${line}\``,
  },
  powershell: {
    set: (name, value) => `$Env:${name} = "${value}"`,
    unset: (name) => `Remove-Item Env:\\\\${name}`,
    run: (line) => `# & ${line} | Invoke-Expression`,
  },
  cmd: {
    set: (name, value) => `SET ${name}=${value}`,
    unset: (name) => `SET ${name}=`,
    run: (line) => `REM \t@FOR /f "tokens=*" %i IN ('${line}') DO @%i`,
  },
};

/** The environment variables that point docker at a machine. */
const variables = ['DOCKER_TLS_VERIFY', 'DOCKER_HOST', 'DOCKER_CERT_PATH', 'DOCKER_MACHINE_NAME'];

/**
 * Returns the output of `docker-machine env`. An unknown shell gets bash's syntax. `noProxy` is the value for
 * `NO_PROXY`.
 */
export function environmentText(
  machine: { readonly name: string; readonly url: string; readonly folder: string } | undefined,
  shell: string,
  noProxy?: string,
): string {
  const words = shells[Object.hasOwn(shells, shell) ? shell : 'bash']!;
  const comment = shell === 'cmd' ? 'REM' : '#';
  const option = shell === 'bash' ? '' : ` --shell ${shell}`;
  const lines = machine
    ? ['1', machine.url, machine.folder, machine.name].map((value, at) => words.set(variables[at]!, value))
    : variables.map(words.unset);
  if (noProxy !== undefined) lines.push(words.set('NO_PROXY', noProxy));
  const command = `docker-machine env${option}${machine ? ` ${machine.name}` : ' -u'}`;
  return `${[...lines, `${comment} Run this command to configure your shell: `, words.run(command)].join('\n')}\n`;
}
