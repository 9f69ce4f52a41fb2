import { allExplanations } from './explain/explanations';
import { completionScripts } from './options/completion';
import { printHelp } from './options/help';
import { readCommandLine } from './options/read';
import { formatChoices } from './options/words';
import { UsageError } from './usage';

export async function completion(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('completion', args);
  if (values.help) return printHelp('completion');

  const script = completionScripts.get(positionals.join(' '));
  if (!script) throw new UsageError(`name your shell: ${formatChoices([...completionScripts.keys()])}`);

  process.stdout.write(script([...allExplanations().keys()]));
  return 0;
}
