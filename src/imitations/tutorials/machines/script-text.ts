// Normalizes a script's text so that regular expressions can find its commands.

/** Matches an ssh command whose remote commands follow on later lines, in a here-document or in quotes. */
export const longLogin = /\bssh\w*\}?"? (?:.*<<-? *['"\\]?(\w+).*\n[\s\S]*?^\s*\1\b|.* (['"])\n[\s\S]*?^\s*\2)/gm;

/**
 * Returns a script's commands, one per line, without comments and lines that only print text. A remote `swarm join` or
 * `swarm init` gets an `ssh` prefix.
 */
export const normalizedCommands = (script: string): string =>
  script
    .replace(/^[ \t]*#.*/gm, '')
    .replace(/^((?:[^'"#\n]|'[^'\n]*'|"[^"\n]*"|(?<=\S)#){1,500})(?<=[ \t])#.*/gm, (_, command) => command.trimEnd())
    .replace(/\\\r?\n\s*/g, '')
    .replace(longLogin, (login) => login.replace(/^(?![ \t]*ssh )(?=.*\bswarm (?:join |init\b))/gm, 'ssh other '))
    .replace(
      /^[ \t]*(?:(?:echo|printf|log\w*|print\w+|info|warn\w*|error|fail|die)(?: -\w+)? +)?(["'])(?:(?!\1|\$\(|`).)*\1(?:[^|;&\n]|>&)*$/gm,
      (line) => (/^\s*"[^"\s]+\.(?:ba)?sh"/.test(line) ? line : ''),
    );

/** Matches a shell function, with its name in the second group. Functions of inlined scripts are indented. */
export const shellFunctionPattern =
  /^( *)(?:function +|(?=[\w-]+ *\(\)))([\w-]+) *(?:\(\))?\s*\{(?:.*\}$|(?:.*\n){1,500}?\1\})/gm;

export const functionsIn = (script: string): readonly RegExpMatchArray[] => [...script.matchAll(shellFunctionPattern)];

/** Moves each function's body to just after its first call. */
export function inCalledOrder(script: string): string {
  const bodies = new Map(functionsIn(script).map(([text, , name]) => [name, text.slice(text.indexOf('{'))]));
  const expand = (text: string): string =>
    text.replace(/(^|[;&|({]|\b(?:if|then|else|do) )[ \t!]*([\w-]+)/gm, (call, _, name) => {
      const body = bodies.get(name);
      return body && bodies.delete(name) ? `${call}\n${expand(body)}\n` : call;
    });
  return expand(script.replace(shellFunctionPattern, ''));
}

/** Matches a remote command, such as ssh, that runs the arguments of the enclosing function. */
const passing =
  /\b(ssh|multipass exec|docker-machine ssh|docker (?:exec|-H|--context)) .*\$\{?(?:[@*2]|cmd\b|command\b)/i;

/**
 * Replaces variables and short wrapper functions with the program that they run, as in `$SSH`, `$DM create` and `on
 * worker1`.
 */
export function withPlainPrograms(given: string): string {
  const variables = given.matchAll(
    /\b(\w+)=["'(]?(?:\$\{\w+:-)?(?:sudo )?(docker[ -]compose|docker-machine|docker(?= ?(?:["')}]|$))|multipass|ssh|vagrant)(?=[ "')}]|$)/gm,
  );
  const programs = new Map([...variables].map(([, name, program]) => [name, program!]));
  const script = given
    .replace(/"?\$\{?(\w+)(?:\[@\])?\}?"?(?= )/g, (word, name) => programs.get(name) ?? word)
    .replace(/\bdocker stack up\b/g, 'docker stack deploy');
  const logins = new Map(
    functionsIn(script).map(([text, , name]) => [
      name,
      text.split('\n').length < 12 ? passing.exec(text)?.[1] : undefined,
    ]),
  );
  return script.replace(/(?<![^\s(`])[\w-]+(?= +[^\s(])/g, (name) => logins.get(name) ?? name);
}

/** Matches a constraint that keeps tasks off managers. */
export const workerOnlyConstraint = /\bnode\.role ?(?:== ?worker|!= ?manager)/;

/** Matches a stack's mount of a file next to the stack file, which other machines don't have. */
export const localFileMount = /^[ \t]*(?:- ["']?(?:\.|\$\{?PWD\}?)\/\S*:\/|source: ["']?(?:\.|\$\{?PWD\}?)\/)/m;

export const fromFirstService = (script: string): string =>
  /\b(?:service create|stack deploy)\b.*/s.exec(script)?.[0] ?? '';

/** Matches a stack's mount of a folder that doesn't exist on a fresh machine. */
export const customFolderMount =
  /^[ \t]*(?:- ["']?(?=\S*:\/)|(?:device|source): ["']?)(?:\$|~|\/(?:data|home|opt|srv|tmp|var\/(?:data|www))\b)\S*/m;
