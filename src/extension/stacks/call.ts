import * as vscode from 'vscode';
import { isRecord } from '../../formats/collections';
import { TreeElement } from '../../views/model/rows/row-tree';
import { stackNameOfRow } from '../../views/model/rows/stack-rows';

/** A stack command's argument: a file, a tree row, the fields of a program's call, or nothing. */
export interface StackCall {
  readonly file?: vscode.Uri;
  readonly stack?: string;
  readonly prune?: boolean;
  readonly withRegistryAuth?: boolean;
  /** True if a program may deploy to a real swarm although variables are unset. */
  readonly allowUnset?: boolean;
  /** True if a program's call waits until the services run. */
  readonly wait?: boolean;
  /** True if a plan is for the swarm that the editor shows, whichever the user has chosen for other plans. */
  readonly isForShownSwarm?: boolean;
  /** True if a program is the caller. The command then shows no prompts and throws its errors. */
  readonly isProgram: boolean;
}

/**
 * Parses a stack command's argument. A link in a webview passes the same fields as a program, plus `asks` to mark the
 * call as a user's click.
 */
export function readCall(argument: unknown): StackCall {
  if (argument instanceof vscode.Uri) return { file: argument, isProgram: false };
  if (argument instanceof TreeElement) return { stack: stackNameOfRow(argument.row), isProgram: false };
  if (!isRecord(argument)) return { isProgram: false };
  const { file, stack, prune, wait, asks, withRegistryAuth, allowUnset, isForShownSwarm } = argument;
  return {
    ...(typeof file === 'string' && { file: file.includes('://') ? vscode.Uri.parse(file) : vscode.Uri.file(file) }),
    ...(typeof stack === 'string' && { stack }),
    ...(typeof prune === 'boolean' && { prune }),
    ...(typeof withRegistryAuth === 'boolean' && { withRegistryAuth }),
    ...(allowUnset === true && { allowUnset }),
    ...(isForShownSwarm === true && { isForShownSwarm }),
    wait: wait === true,
    isProgram: asks !== true,
  };
}
