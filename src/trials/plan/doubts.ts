// The doubts that a trial has about its own assumptions.

export const specificDoubt = (code: string, service: string, message: Message): Problem =>
  doubtOf({ code }, [service], message);
