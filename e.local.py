exec(open('ed.local.py').read())
p='src/protocols/nakamoto/test/narration.test.ts'
s=open(p).read().replace("await page.act(twins);","await page.press(page.engine.applyFault(page.now().frame.cursor, { commands: twins }));")
open(p,'w').write(s)
p='test/session/faults/tools.test.ts'
sub(p,"""    const sent = valuesFrom(page, liar);
    for (let left = isTooLate""","""    // A miner publishes only the second value, and the first one comes from the honest miners.
    const senders = page.now().frame.faulty.work ? [...replicas.keys()] : [liar];
    const sent = valuesFrom(page, liar);
    for (let left = isTooLate""")
sub(p,"      sent.push(...valuesFrom(page, liar));","      sent.push(...senders.flatMap((sender) => valuesFrom(page, sender)));")
