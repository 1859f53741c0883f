/** Compiles drafts off the page's thread. It runs none of their code, so it needs no sandbox. */
import { compile } from '../../../assembly/compiler/compile.ts';
import { limits } from '../../../assembly/custom/limits.ts';
import { isMistake } from '../../../assembly/custom/watch.ts';
import { refuse } from '../../../core/scenario/problem.ts';
import { wholeSentence } from '../../../core/text/names.ts';
import { type CompiledDraft, unjudged } from './messages.ts';

function compileDraft(source: string): CompiledDraft {
  const { length } = new TextEncoder().encode(source);
  if (length > limits.bytes)
    return { mistake: unjudged(`Expected at most ${limits.bytes} bytes of code, found ${length}.`) };
  try {
    return {
      code: compile(source, 'protocol.ts', () => refuse('found that the workshop has only one file')),
    };
  } catch (error) {
    if (!isMistake(error)) throw error;
    return { mistake: unjudged(wholeSentence(error.problem ?? error.message), error.place?.line) };
  }
}

self.addEventListener('message', ({ data, ports: [port] }: MessageEvent<string>) =>
  port?.postMessage(compileDraft(data)),
);
