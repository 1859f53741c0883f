/** What the editor offers while a student types. */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { apiReference } from '../../model/api-reference.ts';

/**
 * Completes the names of the API, and the types of messages and fields of the state that the code declares.
 */
export function completeApi(context: CompletionContext): CompletionResult | null {
  const { from, text: word } = context.matchBefore(/\w*/) ?? { from: context.pos, text: '' };
  const code = context.state.doc.toString();
  const before = code.slice(context.state.doc.lineAt(from).from, from);
  const offer = (options: readonly Completion[]): CompletionResult => ({ from, options, validFor: /^\w*$/ });
  if (before.includes('//')) return null;
  if (/\bstate\.$/.test(before)) return offer(listStateFields(code).map((label) => ({ label })));
  if (/\bme\.$/.test(before)) return offer(membersOf('me'));
  if (/[([]['"]$/.test(before)) {
    const types = new Set(code.match(/\b[A-Z][A-Z_]+(?=\s*:)/g));
    return offer([...types].map((label) => ({ label })));
  }
  if (/\b(msg|message)\.$/.test(before)) return offer(membersOf('message'));
  if (before.endsWith('.') || (word === '' && !context.explicit)) return null;
  return offer(membersOf(/^ {1,2}$/.test(before) ? 'protocol' : 'kit'));
}

function membersOf(owner: (typeof apiReference)[number]['owner']): readonly Completion[] {
  return apiReference
    .filter((entry) => entry.owner === owner)
    .map(({ name, signature, text }) => ({ label: name, info: `${signature}\n${text.replaceAll('`', '')}` }));
}

/** Reads the object after `state:` or `const state =`, or the constant that `state:` names. */
function listStateFields(code: string): readonly string[] {
  const owners = ['state', /\bstate:\s*(\w+)/.exec(code)?.[1]];
  const read = (node: { from: number; to: number } | null | undefined): string =>
    node ? code.slice(node.from, node.to) : '';
  const fields = new Set<string>();
  typescriptLanguage.parser.parse(code).iterate({
    enter({ name, node }) {
      if (name !== 'ObjectExpression') return;
      // `{ … } as State` is a binary expression.
      const owner = node.parent?.name === 'BinaryExpression' ? node.parent.parent : node.parent;
      if (!owners.includes(read(owner?.getChild('VariableDefinition') ?? owner?.firstChild))) return;
      for (const { firstChild } of node.getChildren('Property'))
        if (firstChild?.name === 'PropertyDefinition') fields.add(read(firstChild));
    },
  });
  return [...fields];
}
