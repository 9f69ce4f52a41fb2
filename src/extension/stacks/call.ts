import * as vscode from 'vscode';
import { TreeElement } from '../../views/model/row-tree';
import { stackOf } from '../../views/model/stack-rows';

/** What a command for stacks was called with: a file, a row of the tree, the fields of a call by a program, or nothing. */
export interface StackCall {
  readonly file?: vscode.Uri;
  readonly stack?: string;
  readonly prune?: boolean;
  readonly withRegistryAuth?: boolean;
  /** A program deploys to a real swarm although variables are unset. */
  readonly allowUnset?: boolean;
  /** Whether a program waits until the services run. */
  readonly wait?: boolean;
  /** Then nothing is asked, and errors are thrown instead of shown. */
  readonly isProgram: boolean;
}

/** Reads the argument of a command. Links on pages give fields as programs do, and say with `asks` that a person clicked. */
export function readCall(argument: unknown): StackCall {
  if (argument instanceof vscode.Uri) return { file: argument, isProgram: false };
  if (argument instanceof TreeElement) return { stack: stackOf(argument.row), isProgram: false };
  if (typeof argument !== 'object' || argument === null) return { isProgram: false };
  const { file, stack, prune, wait, asks, withRegistryAuth, allowUnset } = argument as Readonly<
    Record<string, unknown>
  >;
  return {
    ...(typeof file === 'string' && { file: file.includes('://') ? vscode.Uri.parse(file) : vscode.Uri.file(file) }),
    ...(typeof stack === 'string' && { stack }),
    ...(typeof prune === 'boolean' && { prune }),
    ...(typeof withRegistryAuth === 'boolean' && { withRegistryAuth }),
    ...(allowUnset === true && { allowUnset }),
    wait: wait === true,
    isProgram: asks !== true,
  };
}
