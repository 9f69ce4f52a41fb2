import type { Run } from '../run-command';
import type { Shell } from './shell';
import type { SimpleCommandNode, StatementNode } from './syntax';
import { parseShell } from './syntax';

/** The alias that a command begins with; undefined when it is none, is quoted, or is at work already. */
function aliasOf({ name }: SimpleCommandNode, shell: Shell): string | undefined {
  // In scripts, bash passes them over.
  if (shell.isBash && !shell.first.interactive && !shell.shopts.has('expand_aliases')) return undefined;
  const [part, ...others] = name?.parts ?? [];
  if (part?.type !== 'Literal' || others.length > 0) return undefined;
  return shell.aliases.has(part.value) && !shell.expanding.has(part.value) ? part.value : undefined;
}

/** The statements of an alias's text, the last command with the words that followed the alias. */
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

/** What to run in place of a command that begins with an alias: its text is script, with all that script may have. */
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
