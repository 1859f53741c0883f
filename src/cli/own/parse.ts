/** Removes the types of a protocol file and parses it. A syntax error is a mistake with its line. */
import { type Program, parse } from 'acorn';
import { transform } from 'sucrase';
import { mistake } from '../../runtime/own/watch.ts';

export function parsed(source: string, file: string): { readonly code: string; readonly tree: Program } {
  const plain = source.replace(/\r\n?/g, '\n').replace(/^#!.*/, '');
  try {
    const code = withoutTypes(plain);
    return {
      code,
      tree: parse(code, { ecmaVersion: 2024, sourceType: 'module', locations: true, preserveParens: true }),
    };
  } catch (error) {
    // Both parsers add the place to their errors, and to the end of the message.
    const { message, loc } = error as Error & { readonly loc?: { readonly line: number } };
    const line = loc?.line ?? 1;
    const open = unclosedBefore(plain, line);
    const stillOpen = `expected this declaration to end, found a bracket that is still open in line ${line}`;
    if (open !== null) throw mistake(stillOpen, file, open);
    const found = message.replace(/ \(\d+:\d+\)$/, '');
    throw mistake(`expected TypeScript, found a syntax error (${found})`, file, line);
  }
}

function withoutTypes(source: string): string {
  return transform(source, { transforms: ['typescript'], disableESTransforms: true }).code;
}

/**
 * Parsers notice a missing brace only at the end of the file. This finds the line of the declaration that
 * lacks it: the last one at the left margin before which the text is complete. Null if the error is inside
 * that declaration.
 */
function unclosedBefore(source: string, errorLine: number): number | null {
  const lines = source.split('\n').slice(0, errorLine);
  const starts = [...lines.keys()].filter((at) => declaration.test(lines[at] ?? '')).slice(-startsMost);
  const open = starts.findLast((at) => isComplete(lines.slice(0, at).join('\n')));
  return open === undefined || open === starts.at(-1) ? null : open + 1;
}

const declaration = /^(export|function|const|type|interface)\b/;
/** Each declaration costs one more parse. */
const startsMost = 200;

function isComplete(source: string): boolean {
  try {
    withoutTypes(source);
    return true;
  } catch {
    return false;
  }
}
