import { withoutCredentials } from '../../formats/credentials';
import type { ClusterView } from '../checks';
import { valueAt } from '../checks/stack-view';
import type { LoadedStack } from '../compose/load';
import { scopedName } from '../convert/namespace';
import { escapeDollars, exportStack } from '../export/export-stack';
import { fileNames } from '../export/file-names';
import { YamlEditor } from '../fixes/yaml/editor';
import type { Path } from '../yaml/values';
import { isList } from '../yaml/values';
import { compareStack, namesByID } from './compare-stack';
import { fileService, plainService } from './file-service';

/**
 * Returns the stack file with the running values substituted. All other text, including comments, is preserved, so that
 * a diff editor shows only real differences.
 */
export function runningText(view: ClusterView, { config, sources }: LoadedStack, stack: string): string {
  const { document } = sources[0]!;
  const names = fileNames(config, stack, namesByID(view));
  const specs = new Map((view.services ?? []).map(({ Spec }) => [Spec.Name, Spec]));
  const yaml = new YamlEditor(document);
  for (const { service, change, fields } of compareStack(view, config, stack)) {
    const path: Path = ['services', service];
    if (change === 'create') {
      yaml.remove(path);
      continue;
    }
    if (change === 'remove') {
      const whole = exportStack({ ...view, services: withoutCredentials(view.services) }, stack).config.services[
        service
      ]!;
      yaml.set(path, escapeDollars(plainService(whole)));
      continue;
    }
    const runs = escapeDollars(fileService(withoutCredentials(specs.get(scopedName(stack, service))!), names));
    const changed = new Map(fields.map((field) => [field.path.join('\n'), field.path]));
    for (const at of changed.values()) {
      // The file may write as a list what the comparison reads as a mapping, so such a list is replaced whole.
      const listEnd = at.findIndex((_, index) => isList(yaml.get([...path, ...at.slice(0, index)])));
      const field = listEnd < 0 ? at : at.slice(0, listEnd);
      const value = valueAt([runs], [0, ...field]);
      if (value === undefined) yaml.remove([...path, ...field]);
      else yaml.set([...path, ...field], value);
    }
  }
  return yaml.text();
}
