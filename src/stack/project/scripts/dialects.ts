// Takes the shell's commands out of the texts around them: manuals, Makefiles and PowerShell scripts.
import type { ShellCommand } from './shell';
import { readShell, ShellReader } from './shell';
import { anyText, expandVariables, maxValueLength } from './variables';

const lineContinuation = /`\r?\n(?=[ \t]+--?\w)|\\\r?\n/g;
const lineBreak = /\r?\n/;

/** Puts each command on one line. */
export const joinLines = (text: string): string => text.replace(lineContinuation, ' ');

const splitLines = (text: string): string[] => joinLines(text).split(lineBreak);

const codeSpan = /`+([^`]+)`+/g;
const prompt = /^[\s>]*(?:[$*-] )?/;
const blankToFill = /<[\w -]{1,40}\w>/g;
const mayBeCommand = /docker|podman|\b(?:cd|cp|tee)\b|^\W*(?:export )?\w+=|\S +>| --?o/;

const yamlName = /\.ya?ml\b/i;

/** Such a command alone neither builds, deploys nor writes a file. */
const managesObjects = /^docker (?:service|node|network|volume|secret|config|swarm)\b[^|>&;]*$/;

/** Most code in a sentence is only a name. */
const isCommand = (code: string): boolean =>
  (mayBeCommand.test(code) || yamlName.test(code)) && !managesObjects.test(code);

/** Reads each line by itself, because an apostrophe in prose opens no quotation. */
export function readManual(text: string): ShellCommand[] {
  const reader = new ShellReader();
  for (const line of splitLines(text).filter((written) => mayBeCommand.test(written))) {
    const spans = [...line.matchAll(codeSpan)].map(([, code = '']) => code);
    for (const code of spans.length > 0 ? spans.filter(isCommand) : [line])
      reader.read(code.replace(prompt, '').replace(blankToFill, 'YOUR_VALUE'));
  }
  return reader.commands;
}

const makeAssignment = /^(?:export +)?(\w+)[ \t]*[:?]*=([^#]*)/;
const makeFunction = /\$\(.*\)|`.*`/;
const recipeStart = /^\s+[@+-]*/;
const quote = /["']/g;

/** Reads a Makefile or a justfile. Its variables hold everywhere, and each line of a recipe has a shell of its own. */
export function readMakefile(text: string): ShellCommand[] {
  const reader = new ShellReader();
  const lines = splitLines(text);
  for (const [, name, written = ''] of lines.map((line) => makeAssignment.exec(line) ?? [])) {
    if (name === undefined) continue;

    const value = expandVariables(written, reader.variables).replace(makeFunction, anyText).replace(quote, '');
    reader.variables.set(name, value.trim().slice(0, maxValueLength) || anyText);
  }

  for (const line of lines.filter((written) => !makeAssignment.test(written))) {
    const script = line.replace(recipeStart, '').replaceAll('$$', '$');
    if (line.startsWith('\t')) reader.readSubshell(script);
    else reader.read(script);
  }
  return reader.commands;
}

const powerShellAssignment = /^[ \t]*\$(\w+)[ \t]*=[ \t]*(?=["'])/gm;

export const readPowerShell = (text: string): ShellCommand[] =>
  readShell(text.replace(powerShellAssignment, '$1=').replaceAll('\\', '/'));
