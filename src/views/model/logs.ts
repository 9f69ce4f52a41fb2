export { type LogLine, logLines } from '../../client/log-lines';

const DETAILS = /^(\S*com\.docker\.swarm\.task\.id=\S*) ?(.*)$/;

/** A line with its details in front: the ID of the task it came from, and the line itself. */
export function splitDetails(line: string): { readonly taskID?: string; readonly text: string } {
  const match = DETAILS.exec(line);
  if (!match) return { text: line };
  const taskID = /com\.docker\.swarm\.task\.id=([^,\s]+)/.exec(match[1] as string)?.[1];
  return { ...(taskID && { taskID }), text: match[2] as string };
}
