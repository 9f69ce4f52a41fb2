import type { Run } from '../run-command';
import type { Shell } from './shell';
import type { SimpleCommandNode, StatementNode } from './syntax';
import { parseShell } from './syntax';

/**
 * Returns the alias that a command starts with. Returns undefined if the name isn't an alias, is quoted, or is already
 * being expanded.
 */
function aliasOf({ name }: SimpleCommandNode, shell: Shell): string | undefined {
  // By default, bash doesn't expand aliases in scripts.
  if (shell.isBash && !shell.first.interactive && !shell.shopts.has('expand_aliases')) return undefined;
  const [part, ...others] = name?.parts ?? [];
  if (part?.type !== 'Literal' || others.length > 0) return undefined;
  return shell.aliases.has(part.value) && !shell.expanding.has(part.value) ? part.value : undefined;
}

/** Returns an alias's statements, with the arguments that followed the alias added to the last command. */
function withWords(statements: readonly StatementNode[], command: SimpleCommandNode): StatementNode[] {
  const last = statements.at(-1);
  const pipeline = last?.pipelines.at(-1);
  const target = pipeline?.commands.at(-1);
  if (!last || !pipeline || target?.type !== 'SimpleCommand') return [...statements];
  const whole: SimpleCommandNode = {
    ...target,
    assignments: [...command.assignments, ...target.assignments],
    args: [...target.args, ...command.args],
    redirections: [...target.redirections, ...command.redirections],
  };
  const commands = [...pipeline.commands.slice(0, -1), whole];
  const pipelines = [...last.pipelines.slice(0, -1), { ...pipeline, commands }];
  return [...statements.slice(0, -1), { ...last, pipelines }];
}

/**
 * Returns the code to run instead of a command that starts with an alias. The alias's text may use any shell syntax.
 */
export function aliased(command: SimpleCommandNode, shell: Shell): (() => Run) | undefined {
  const name = aliasOf(command, shell);
  if (name === undefined) return undefined;
  return function* () {
    const { statements } = parseShell(shell.aliases.get(name) ?? '');
    shell.expanding.add(name);
    try {
      return yield* shell.statements(withWords(statements, command));
    } finally {
      shell.expanding.delete(name);
    }
  };
}
