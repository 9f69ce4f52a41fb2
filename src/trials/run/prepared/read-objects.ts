// Remembers the objects that a write has read, because its requests rest on their specs.
import type { Service } from '../../../api';
import type { Transport, TransportRequest, TransportResponse } from '../../../client/transport';
import { subjectOf } from '../forecast/requests';
import type { StoredObject } from './objects';
import { storedObject } from './objects';

export class ReadObjects {
  readonly #objects = new Map<string, StoredObject>();

  /** `known` has the services that the write uses without reading them. */
  constructor(
    private readonly transport: Transport,
    known: readonly Service[],
  ) {
    this.#remember('services', known);
  }

  async read(request: TransportRequest): Promise<TransportResponse> {
    const answer = await this.transport.request(request);
    if (answer.status < 400) this.#remember(subjectOf(request).kind, [answer.body].flat());
    return answer;
  }

  /** Returns the object that a request changes, as it was last read. */
  subjectOf(request: TransportRequest): StoredObject | undefined {
    const { kind, id } = subjectOf(request);
    return this.#objects.get(`${kind} ${id}`);
  }

  #remember(kind: string, answers: readonly unknown[]): void {
    for (const object of answers.map(storedObject)) if (object) this.#objects.set(`${kind} ${object.id}`, object);
  }
}
