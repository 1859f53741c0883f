exec(open('ed.local.py').read())
import re
S='src/session/'; N='src/protocols/nakamoto/'
def res(p,f):
    s=open(p).read()
    open(p,'w').write(re.sub(r'<<<<<<< .*\n((?:.*\n)*?)=======\n((?:.*\n)*?)>>>>>>> .*\n',lambda m:f(m[1],m[2]),s))
res('src/core/kernel/lie.ts',lambda a,b:a+'  /**\n'+b)
res(S+'history/run-log.ts',lambda a,b:a+b)
res(S+'faults/service.ts',lambda a,b:''.join(a.splitlines(True)[:2]+b.splitlines(True)[1:]))
res(S+'faults/plan.ts',lambda a,b:''.join(b.splitlines(True)[:2])+"      const plans = textbook === null ? planLies(run, frame, added, sides) : [textbook];\n"+a.splitlines(True)[1])
sub(S+'faults/text/sentences.ts',"""  const payments = commands.filter((command) => command.do === 'submit').length;
  if (lies.length === 0 || lies.length + payments < commands.length || faulty.work === undefined) return [];
""","""  const others = commands.filter((command) => ['submit', 'control'].includes(command.do)).length;
  if (lies.length === 0 || lies.length + others < commands.length || faulty.work === undefined) return [];
""")
sub(N+'lies/race.ts',"  textbook(","  sideLabels: { a: 'Publish', b: 'Keep secret' },\n  textbook(")
sub('src/core/kernel/lie.ts',"""between these two. While such a choice applies, `parameters.isChosen` is true.
""","""between these two, whenever the lie cites a rule with `withheld`. While such a choice
   * applies, `parameters.isChosen` is true. A choice of `b` for all does not stand: the lie decides again.
""")
p='src/core/replica/behaviours/chosen.ts'
sub(p,"    outbound: (turn) => outbound(lie, turn, manifest),\n  };\n}\n","""    outbound: (turn) =>
      manifest.behaviours[lie.as]?.sideLabels ? outboundByLabel(lie, turn, manifest) : outbound(lie, turn, manifest),
  };
}

/** A lie with named sides carries the choice out itself. It runs once, so a choice does not change its luck. */
function outboundByLabel(lie: ChosenLie, turn: LieTurn, manifest: Manifest): LieOutcome {
  const { choices = [] } = lie;
  const last = choices.at(-1);
  const sides = sidesAfter(lie, choices, turn.ctx);
  const stands = last?.stands === true && last.versions.some(({ side, to }) => side === 'a' && to.length > 0);
  const changed = withParameters(lie, { ...sides, isChosen: stands || last?.at === turn.ctx.now });
  const behaviour = behaviourFor(changed, manifest.behaviours);
  return behaviour?.outbound({ ...turn, parameters: changed.parameters }) ?? turn;
}
""")
p=S+'choices/statements.ts'
sub(p,"""  const spoken = listMessages(event).flatMap((message) => {""","""  // A lie with named sides says itself when there is something to choose, also about an empty or old block.
  const asksItself = findSideLabels(run, event) !== undefined;
  const spoken = (asksItself ? listWithheld(event) : listMessages(event)).flatMap((message) => {""")
sub(p,"""    return style && matters(run, message, style) ? {""","""    const isAsked = style !== undefined && (asksItself || matters(run, message, style));
    return isAsked ? {""")
sub(p,"""  return spoken.filter((candidate) => !isRepeated(run, candidate));
}
""","""  return spoken.filter((candidate) => asksItself || !isRepeated(run, candidate));
}

export function findSideLabels(run: PageRun, { replica, index }: ReplicaEvent): Behaviour['sideLabels'] {
  const { behaviours } = run.assembly.manifest;
  // Reading an old state may replay a part of the run.
  if (!Object.values(behaviours).some(({ sideLabels }) => sideLabels)) return undefined;
  return behaviours[run.recording.stateAt(replica, index)?.behaviour?.as ?? '']?.sideLabels;
}

function listWithheld({ effects }: ReplicaEvent): readonly Message[] {
  return effects.flatMap((effect) => (effect.kind === 'cite' ? (effect.withheld ?? []) : []));
}
""")
sub(p,"""  const { behaviours } = run.assembly.manifest;
  // Reading an old state may replay a part of the run.
  if (!Object.values(behaviours).some(({ sideLabels }) => sideLabels)) return undefined;
  return behaviours[run.recording.stateAt(replica, index)?.behaviour?.as ?? '']?.sideLabels;
""","""  const lies = listCommandsBefore(run, index).flatMap(({ command }) =>
    command.do === 'behave' && command.replica === replica && command.also !== true ? command.as : [],
  );
  return run.assembly.manifest.behaviours[lies.at(-1) ?? '']?.sideLabels;
""")
sub(p,"""function listMessages({ sent, effects }: ReplicaEvent): readonly Message[] {
  const kept = effects.flatMap((effect) => (effect.kind === 'cite' ? (effect.withheld ?? []) : []));
  const told = sent.filter""","""function listMessages(event: ReplicaEvent): readonly Message[] {
  const kept = listWithheld(event);
  const told = event.sent.filter""")
sub(p,"  if (!isLiar) return [];","  if (!isLiar || listMessages(event).length === 0) return [];")
sub(p,"import type { Message }","import type { Behaviour } from '../../core/kernel/lie.ts';\nimport type { Message }")
p=S+'choices/options.ts'
sub(p,"""  const rehearsals = SIDES.map((side) => rehearse(run, cursor, spoken, honest, side));
  const lie = run.recording.stateAt(spoken.liar, spoken.event.index)?.behaviour;
  const labels = run.assembly.manifest.behaviours[lie?.as ?? '']?.sideLabels;
""","  const labels = findSideLabels(run, spoken.event);\n")
sub(p,"  const receivers = honest.filter","  const rehearsals = SIDES.map((side) => rehearse(run, cursor, spoken, honest, side));\n  const receivers = honest.filter")
sub(p,"import type { Spoken }","import { findSideLabels, type Spoken }")
p=S+'choices/open-choices.ts'
sub(p,"return message === undefined ? 'b' : 'a';","return told.get(replica)?.at === spoken.event.at ? 'a' : 'b';")
sub(p,"    .findLast((choice) => isSame","    .findLast((choice) => choice.at === event.at && isSame")
sub(p,"for this statement so far.","for this statement in its instant.")
sub(S+'choices/choices.ts',"""  const flights = inFlight.filter(
    ({ from, sentAt, summary }) =>
      from === liar && sentAt === at && isSameStatement(statementOf(summary), about),
  );""","""  // A block is published together with the secret blocks before it.
  const isPart = ({ summary }: Flight): boolean =>
    rest.kind === 'block' ? summary.type === about.type : isSameStatement(statementOf(summary), about);
  const flights = inFlight.filter((flight) => flight.from === liar && flight.sentAt === at && isPart(flight));""")
sub(S+'choices/choices.ts',"{ Frame }","{ Flight, Frame }")
