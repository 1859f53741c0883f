/** Parses a protocol file with TypeScript's own compiler. A syntax error is a mistake with its line. */
import ts from 'typescript';
import { mistakeAtLine } from '../custom/watch.ts';

export interface Parsed {
  readonly program: ts.Program;
  readonly tree: ts.SourceFile;
}

/** No other file is read. The program only resolves the names of this one, and translates it. */
const options: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2022,
  module: ts.ModuleKind.ESNext,
  moduleDetection: ts.ModuleDetectionKind.Force,
  newLine: ts.NewLineKind.LineFeed,
  noLib: true,
  noResolve: true,
  types: [],
  preserveConstEnums: true,
  removeComments: true,
  sourceMap: true,
};
const name = 'protocol.ts';

export function parseSource(source: string, file: string): Parsed {
  const plain = source.replace(/\r\n?/g, '\n').replace(/^#!.*/, '');
  const program = ts.createProgram([name], options, {
    getSourceFile: (_name, settings) => ts.createSourceFile(name, plain, settings, true),
    getDefaultLibFileName: () => 'lib.d.ts',
    getCurrentDirectory: () => '/',
    getCanonicalFileName: (path) => path,
    useCaseSensitiveFileNames: () => true,
    getNewLine: () => '\n',
    fileExists: (path) => path === name,
    readFile: () => undefined,
    writeFile: () => {},
  });
  const tree = program.getSourceFile(name);
  if (tree === undefined) throw new Error('expected the compiler to keep its only file');
  const [error] = program.getSyntacticDiagnostics(tree);
  if (error === undefined) return { program, tree };
  const line = lineAt(tree, error.start);
  const open = unclosedBefore(tree, error.start);
  const stillOpen = `expected this declaration to end, found a bracket that is still open in line ${line}`;
  if (open !== null) throw mistakeAtLine(stillOpen, file, open);
  const found = ts.flattenDiagnosticMessageText(error.messageText, ' ').replace(/\.$/, '');
  throw mistakeAtLine(`expected JavaScript or TypeScript, found a syntax error (${found})`, file, line);
}

export function lineAt(tree: ts.SourceFile, offset: number): number {
  return tree.getLineAndCharacterOfPosition(offset).line + 1;
}

/** Code that the compiler made may have no line. */
export function lineOfNode(tree: ts.SourceFile, node: ts.Node): number {
  const written = ts.getParseTreeNode(node);
  return written === undefined ? 1 : lineAt(tree, written.getStart());
}

/**
 * A parser notices a missing brace only later, often at the end of the file. This finds the line of the
 * statement that lacks it: it has swallowed a declaration at the left margin. Null if there is none.
 */
function unclosedBefore(tree: ts.SourceFile, error: number): number | null {
  const start = tree.statements.findLast((statement) => statement.getStart() < error)?.getStart() ?? error;
  const next = tree.text.slice(start).search(/\n(export|function|const|type|interface|enum|class)\b/);
  return next >= 0 && start + next < error ? lineAt(tree, start) : null;
}
