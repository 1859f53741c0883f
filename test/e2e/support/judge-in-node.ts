/** A program: it reads drafts with their requests as JSON, and prints the judgements that Node comes to. */
import { json } from 'node:stream/consumers';
import { runInThisContext } from 'node:vm';
import { compile } from '../../../src/assembly/compiler/compile.ts';
import { scriptName } from '../../../src/assembly/custom/watch.ts';
import { judgeStage } from '../../../src/features/workshop/service/judge.ts';
import { withRecording } from '../../../src/features/workshop/service/recording/record.ts';

const judgements = [];
for (const [source, request] of await json(process.stdin)) {
  const module = runInThisContext(compile(source, 'protocol.ts'), { filename: scriptName });
  judgements.push(withRecording(await judgeStage(module, request, () => {})));
}
process.stdout.write(JSON.stringify(judgements));
