/** A queue that cannot be used, or a thread without memory, ends a command like bad input. */

export function queueProblem(expected: string, found: string, place: string): Error {
  return trouble('QueueProblem', `expected ${expected}, found ${found}, at ${place}`);
}

export function memoryProblem(memoryMb: number, place: string): Error {
  const message = `expected a thread with enough memory, found one that used up its ${memoryMb} MB, at ${place}`;
  return trouble('MemoryProblem', message);
}

export function isQueueProblem(error: unknown): error is Error {
  return error instanceof Error && error.name === 'QueueProblem';
}

export function isMemoryProblem(error: unknown): error is Error {
  return error instanceof Error && error.name === 'MemoryProblem';
}

function trouble(name: string, message: string): Error {
  return Object.assign(new Error(message), { name });
}
