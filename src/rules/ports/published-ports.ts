import { parseStackPorts } from '../../formats/ports';
import type { StackView } from '../../stack/checks/stack-view';
import type { ComposePort } from '../../stack/compose/types';
import type { Path } from '../../stack/yaml/values';
import { isList, isMap } from '../../stack/yaml/values';

export interface PublishedPort {
  readonly view: StackView;
  readonly service: string;
  readonly path: Path;
  readonly number: number;
  readonly target: number;
  readonly protocol: string;
  readonly isHost: boolean;
}

/** Returns the ports that a stack publishes under explicit numbers. */
export function publishedPorts(view: StackView, services = view.services): PublishedPort[] {
  return services.flatMap(([service]) => {
    const ports: Path = ['services', service, 'ports'];
    const entries = view.at(ports);
    return (isList(entries) ? entries : []).flatMap((entry, index) => {
      const read = isMap(entry) ? [entry as ComposePort] : isList(entry) ? [] : shortPorts(String(entry));
      return read.flatMap(({ published, target = 0, protocol = 'tcp', mode }): PublishedPort[] => {
        if (typeof published !== 'number' || published === 0) return [];
        const isHost = mode === 'host';
        return [{ view, service, path: [...ports, index], number: published, target, protocol, isHost }];
      });
    });
  });
}

function shortPorts(text: string): readonly ComposePort[] {
  try {
    return parseStackPorts(text).ports;
  } catch {
    return [];
  }
}
