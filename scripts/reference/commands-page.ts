/** The reference of the commands and their flags. It has the text of `--help`, without repetitions. */
import type { Command } from '../../src/cli/command.ts';
import { commonExitCodes, formatUsage, listFlags } from '../../src/cli/help.ts';
import { notice, page, paragraph, table } from './markdown.ts';

/** Help that is this short is quicker to read again than to look up. */
const maxRepeatedHelp = 50;

export function commandsPage(commands: readonly Command[]): string {
  const overview = commands.map(({ name, summary }) => [`[\`${name}\`](#${name})`, markCode(summary)]);
  return page([
    '# Commands and flags',
    notice,
    paragraph(
      '`quorumscope COMMAND --help` prints the same text. `quorumscope --version` prints the version, the ' +
        'edition, and where the licences of the bundled libraries are. Other pages explain how to ' +
        '[call the program](../install.md#the-command-line) and [read its output](command-line.md).',
    ),
    table(['command', 'purpose'], overview),
    'All commands have these exit codes, unless their section says otherwise:',
    formatExitCodes(commonExitCodes),
    ...commands.flatMap((command) => describeCommand(command, commands)),
  ]);
}

function describeCommand(command: Command, commands: readonly Command[]): readonly string[] {
  return [
    `## ${command.name}`,
    `\`quorumscope ${formatUsage(command)}\``,
    paragraph(markCode(`${command.summary} ${command.help}`)),
    `\`\`\`sh\nquorumscope ${command.example}\n\`\`\``,
    table(['flag', 'meaning'], describeFlags(command, commands)),
    formatExitCodes(command.exitCodes),
  ];
}

/** The first command with a flag explains it. Later ones refer to it, in one row for neighbouring flags. */
function describeFlags(command: Command, commands: readonly Command[]): readonly string[][] {
  const rows: [flags: string, meaning: string][] = [];
  for (const [flag, help] of listFlags(command)) {
    const hasSameFlag = (other: Command): boolean =>
      listFlags(other).some(([otherFlag, otherHelp]) => otherFlag === flag && otherHelp === help);
    const { name } = commands.find(hasSameFlag) ?? command;
    const isExplained = name === command.name || help.length <= maxRepeatedHelp;
    const meaning = isExplained ? markCode(help) : `As in [\`${name}\`](#${name}).`;
    const previous = rows.at(-1);
    if (previous?.[1] === meaning) previous[0] += `, \`${flag}\``;
    else rows.push([`\`${flag}\``, meaning]);
  }
  return rows;
}

function formatExitCodes(exitCodes: Command['exitCodes']): string {
  const rows = Object.entries(exitCodes).map(([code, meaning]) => [code, markCode(meaning)]);
  return table(['exit code', 'meaning'], rows);
}

/** Sets quoted text, flags and addresses as code. */
function markCode(text: string): string {
  return text.replace(/"([^"]+)"|--[a-z-]+|\w+:\/\/[^\s,)]+/g, (whole, quoted) => `\`${quoted ?? whole}\``);
}
