// Writes or shows the fixes of `check`.
import fs from 'node:fs';
import { structuredPatch } from 'diff';
import { messageOf } from '../../api/errors';
import { english } from '../../formats/message';
import { escapeCiCommands, escapeEachLine, oneLine } from '../../formats/one-line';
import { encodeTextLike } from '../../formats/text';
import { writeWholeSync } from '../../simulation/engine/listeners/write-whole';
import { redactedLine, redactedTitle } from '../../stack/checks/redacted-fix';
import type { FixedFile } from '../../stack/fixes/fix-all';
import { fileErrorText, printError } from '../usage';

const ownerMayWrite = 0o200;

/** Replaces each file, and lists its fixes. Returns false if one can't be written. */
export function writeFixes(files: readonly FixedFile[], output: NodeJS.WriteStream): boolean {
  let isComplete = true;

  for (const fixed of files) {
    try {
      replaceFile(fixed);
      output.write(escapeCiCommands(listFixes(fixed)));
    } catch (error) {
      printError(messageOf(error));
      isComplete = false;
    }
  }
  return isComplete;
}

export function replaceFile({ file, before, after }: FixedFile): void {
  const bytes = fs.readFileSync(file);
  const stats = fs.statSync(file);
  if (!(stats.mode & ownerMayWrite)) throw new Error(`${file} is read-only, so it isn't fixed`);
  if (!bytes.equals(encodeTextLike(bytes, before.text)))
    throw new Error(`${file} has changed meanwhile or isn't valid text, so it isn't fixed`);
  if (stats.nlink > 1)
    throw new Error(`${file} has other hard links, which would keep the old text, so it isn't fixed. See --diff`);

  try {
    fs.accessSync(file, fs.constants.W_OK);
    writeWholeSync(file, encodeTextLike(bytes, after));
  } catch (error) {
    throw new Error(fileErrorText(file, error));
  }
}

function listFixes({ file, before, applied }: FixedFile): string {
  const lines = applied.map(({ problem: { entry, code }, fix }) => {
    const title = english(redactedTitle(before, fix.title));
    return `    ${oneLine(entry ? `${entry}: ${title}` : title)} [${code}]\n`;
  });
  return `Fixed ${applied.length === 1 ? '1 problem' : `${applied.length} problems`} in ${oneLine(file)}:\n${lines.join('')}`;
}

const lastReturn = /\r?$/;

/** Returns a unified diff. `patch -p0` applies it, unless it hides a credential. */
export function formatDiff({ file, before, after }: FixedFile, showsValues: boolean): string {
  const show = (line: string) => {
    const end = line.search(lastReturn);
    const text = line.slice(1, end);
    return line.charAt(0) + escapeEachLine(showsValues ? text : redactedLine(before, text)) + line.slice(end);
  };

  const { hunks } = structuredPatch(file, file, before.text, after, '', '', { context: 3 });
  const lines = hunks.flatMap(({ oldStart, oldLines, newStart, newLines, lines }) => [
    `@@ -${oldStart},${oldLines} +${newStart},${newLines} @@`,
    ...lines.map(show),
  ]);
  return escapeCiCommands(`--- ${oneLine(file)}\n+++ ${oneLine(file)}\n${lines.join('\n')}\n`);
}
