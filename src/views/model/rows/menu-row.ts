import type { Row, RowObject } from './rows';

const types = ['node', 'service', 'task', 'network', 'container'] as const;

/** Returns a row's context for a webview's menu: the same `when` keys and command argument as in the trees. */
export function menuContext({ context, object }: Row): string {
  return JSON.stringify({
    preventDefaultContextMenuItems: true,
    viewItem: context,
    row: object,
    ...(object?.containerID !== undefined && { containerID: object.containerID }),
    ...(object?.type === 'service' && { serviceName: object.name }),
  });
}

/** Returns the object that a webview's menu was opened on, or undefined if the argument isn't from such a menu. */
export function readMenuRow(argument: unknown): RowObject | undefined {
  if (typeof argument !== 'object' || argument === null || !('webview' in argument) || !('row' in argument))
    return undefined;
  const { type, id, name, containerID, node } = (argument.row ?? {}) as Record<string, unknown>;
  const known = types.find((candidate) => candidate === type);
  if (!known || typeof id !== 'string' || typeof name !== 'string') return undefined;
  return {
    type: known,
    id,
    name,
    ...(typeof containerID === 'string' && { containerID }),
    ...(typeof node === 'string' && { node }),
  };
}
