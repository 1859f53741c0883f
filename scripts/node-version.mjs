/**
 * Ends the process with one sentence if this version of Node is not supported. `npm start` and `npm test` run
 * it by itself first, because an old Node cannot even parse the other scripts.
 */
const NEEDED = 26;

if (Number.parseInt(process.versions.node, 10) < NEEDED) {
  process.stderr.write(
    `Quorumscope needs Node ${NEEDED} or newer, but this is Node ${process.versions.node}.\n`,
  );
  process.exit(1);
}
