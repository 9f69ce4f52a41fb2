import { expect, it, vi } from 'vitest';
import { TabInputText, window, workspace } from '../../testing/fake-editor';
import { editInTab, registerEditedFiles } from './edited-files';

vi.mock('vscode', () => import('../../testing/fake-editor'));

it("an editor tab opened by a terminal command can't save after that command has ended", async () => {
  const files = { writeFile: async (_: object, __: Uint8Array) => {} };
  const tabs: { input: object; isDirty: boolean; uri: object }[] = [];
  Object.assign(workspace, { registerFileSystemProvider: (_: string, given: object) => Object.assign(files, given) });
  Object.assign(window, {
    showTextDocument: (uri: object) => tabs.push({ input: new TabInputText(uri), isDirty: true, uri }),
  });
  Object.assign(window.tabGroups, { all: [{ tabs }] });

  registerEditedFiles();
  const [save, say, command] = [vi.fn(async () => {}), vi.fn(), new AbortController()];
  const ended = editInTab({ path: '/etc/hosts', content: new Uint8Array(), save, say }, command.signal);
  await vi.waitFor(() => expect(say).toHaveBeenCalled());
  const write = () => files.writeFile(tabs[0]!.uri, new Uint8Array(1));
  await write();
  command.abort();
  await ended;
  await expect(write()).rejects.toThrow(
    '/etc/hosts is no longer open for editing. Run the edit command again in the Swarm terminal.',
  );
  expect(save).toHaveBeenCalledTimes(1);
});
