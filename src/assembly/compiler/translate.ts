/**
 * Translates one file of a protocol. TypeScript's own compiler gives the code its meaning. This file refuses
 * what cannot be pure, and adds the calls of a `CodeTracker` and a table of lines.
 */
import { decode } from '@jridgewell/sourcemap-codec';
import { type Position, parse } from 'acorn';
import ts from 'typescript';
import { isMistake, mistakeAtLine, type Places } from '../custom/watch.ts';
import { reportVariables } from './closures.ts';
import { type LinkedModule, linkModule } from './linking.ts';
import { type Parsed, parseSource } from './parse.ts';
import { addRecording } from './recording.ts';
import { refuseImpure } from './refusals.ts';
import { declareConstant, instrument } from './watching.ts';

const { factory } = ts;

export interface Translated extends Omit<LinkedModule, 'statements'> {
  readonly tree: ts.SourceFile;
  /** A JavaScript expression whose value is the `run` of a `ProtocolFile`. */
  readonly code: string;
  /** From the rows of `code` to the lines of this file. */
  readonly places: Places;
}

/**
 * Throws a mistake.
 * @param before the number after which the lines of this file are counted
 */
export function translate(source: string, file: string, before: number): Translated {
  try {
    const read = parseSource(source, file);
    refuseImpure(read, file);
    const { body, map, imports, exported } = emitModule(read, before);
    const places = decodeSourceMap(map);
    // The file's own names hide `require` and `exports`, because its body is a function of its own.
    const head = "function () { const [require, exports] = arguments; return function () { 'use strict';";
    const code = `${head}\n${body}\n}; }`;
    checkSyntax(`(${code})`, places, file);
    return { tree: read.tree, code, places, imports, exported };
  } catch (error) {
    if (isMistake(error) || !(error instanceof Error)) throw error;
    const [message] = error.message.split('\n');
    throw mistakeAtLine(
      `expected TypeScript, found text that its compiler cannot read (${message})`,
      file,
      1,
    );
  }
}

/**
 * TypeScript leaves some errors of syntax to its check of types, such as a name that is declared twice. Acorn
 * finds them without running the code, and in the same words in Node and in every browser.
 */
function checkSyntax(code: string, places: Places, file: string): void {
  try {
    parse(code, { ecmaVersion: 'latest' });
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const { line: row }: Position = Reflect.get(error, 'loc');
    const line = places.findLast((place) => place[0] <= row)?.[2] ?? 1;
    const found = error.message.replace(/ \(\d+:\d+\)$/, '');
    throw mistakeAtLine(`expected JavaScript or TypeScript, found a syntax error (${found})`, file, line);
  }
}

function emitModule({ program, tree }: Parsed, before: number): LinkedModule & { body: string; map: string } {
  let module: LinkedModule = { statements: [], imports: [], exported: [] };
  const asBody: ts.TransformerFactory<ts.SourceFile> = (context) => (file) => {
    // The compiler chooses names that the file does not use.
    const [watch, imported] = [factory.createUniqueName('watch'), factory.createUniqueName('imported')];
    const given = [watch, imported].map((name) => declareConstant(name, takeArgument()));
    const watcher = instrument(tree, before, watch, context);
    // Only the small API is recorded, so that a large protocol keeps its speed.
    const statements = /\bprotocol\s*[(<]|\bprotocol as\b/.test(tree.text)
      ? ts.visitNodes(file.statements, addRecording(tree, before, watch, context), ts.isStatement)
      : file.statements;
    const watched = ts.visitNodes(statements, watcher, ts.isStatement);
    module = linkModule(reportVariables(watched, tree, before, watch, context), imported);
    return factory.updateSourceFile(file, [...given, ...module.statements]);
  };
  let [body, map] = ['', ''];
  const write = (name: string, text: string): void => {
    if (name.endsWith('.map')) map = text;
    else body = text.slice(0, text.lastIndexOf('\n//# sourceMappingURL'));
  };
  program.emit(tree, write, undefined, false, { after: [asBody] });
  return { ...module, body, map };
}

/** `[].shift.call(arguments)` removes the argument, so that the file's own code cannot reach the tracker. */
function takeArgument(): ts.Expression {
  const shift = factory.createPropertyAccessExpression(factory.createArrayLiteralExpression(), 'shift');
  const call = factory.createPropertyAccessExpression(shift, 'call');
  return factory.createCallExpression(call, undefined, [factory.createIdentifier('arguments')]);
}

export function splitLines(code: string): readonly string[] {
  return code.split(/[\n\u2028\u2029]/);
}

/** The body begins in the second row of the code. */
function decodeSourceMap(map: string): Places {
  const places: [number, number, number][] = [[2, 1, 1]];
  for (const [row, segments] of decode(JSON.parse(map).mappings).entries())
    for (const [column, , line = 0] of segments)
      if (line + 1 !== places.at(-1)?.[2]) places.push([row + 2, column + 1, line + 1]);
  return places;
}
