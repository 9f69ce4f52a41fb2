import type { ShellMachine, ShellTool } from './machine';
import { shellTools } from './tools';

/** Returns the machine's tool of that name. */
export const toolNamed = (name: string, { tools }: ShellMachine): ShellTool | undefined =>
  Object.hasOwn(tools.programs, name) ? tools.programs[name] : undefined;

/** Returns the names of all programs on a machine. */
export const programsOf = ({ programs, tools }: ShellMachine): string[] => [
  ...[programs, tools.programs].flatMap(Object.keys),
  ...shellTools(),
];
