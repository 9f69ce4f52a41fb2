import { expect, it, vi } from 'vitest';

const editor = vi.hoisted(() => ({
  files: { writeFile: async (_: object, __: Uint8Array) => {} },
  tabs: [] as { input: { uri: object }; isDirty: boolean }[],
}));

vi.mock('vscode', () => {
  class TabInputText {
    constructor(readonly uri: object) {}
  }
  return {
    TabInputText,
    EventEmitter: class {},
    Disposable: { from() {} },
    Uri: { from: (parts: object) => parts },
    FileSystemError: { FileNotFound: (text: string) => new Error(text) },
    workspace: { registerFileSystemProvider: (_: string, files: object) => Object.assign(editor.files, files) },
    window: {
      showTextDocument: (uri: object) => editor.tabs.push({ input: new TabInputText(uri), isDirty: true }),
      tabGroups: { all: [editor], onDidChangeTabs: () => undefined, close() {} },
    },
  };
});

const { editInTab, registerEditedFiles } = await import('./edited-files');

it("an editor tab opened by a terminal command can't save after that command has ended", async () => {
  registerEditedFiles();
  const [save, say, command] = [vi.fn(async () => {}), vi.fn(), new AbortController()];
  const ended = editInTab({ path: '/etc/hosts', content: new Uint8Array(), save, say }, command.signal);
  await vi.waitFor(() => expect(say).toHaveBeenCalled());
  const write = () => editor.files.writeFile(editor.tabs[0]!.input.uri, new Uint8Array(1));
  await write();
  command.abort();
  await ended;
  await expect(write()).rejects.toThrow(
    '/etc/hosts is no longer open for editing. Run the edit command again in the Swarm terminal.',
  );
  expect(save).toHaveBeenCalledTimes(1);
});
