#!/usr/bin/env bash
# Gradescope runs this once, when it builds the autograder. It installs Quorumscope and Node beside this file.
set -euo pipefail
cd "$(dirname "$0")"

NODE_VERSION=v26.15.1

packages=(quorumscope-*.tgz)
if [[ ${#packages[@]} != 1 || ! -f ${packages[0]} ]]; then
  echo 'expected one file quorumscope-VERSION.tgz, found none or several, beside setup.sh' >&2
  exit 2
fi
# The package has no dependencies, so unpacking it is enough.
tar -xzf "${packages[0]}"

# Node needs libatomic, which a minimal image lacks.
if ! command -v curl > /dev/null || ! compgen -G '/usr/lib/*/libatomic.so.1' > /dev/null; then
  apt-get update
  apt-get install -y ca-certificates curl libatomic1
fi
processor=$(uname -m | sed 's/x86_64/x64/; s/aarch64/arm64/')
mkdir -p node
curl -fsSL "https://nodejs.org/dist/$NODE_VERSION/node-$NODE_VERSION-linux-$processor.tar.gz" |
  tar -xz --strip-components 1 -C node

node/bin/node package/lib/quorumscope.js --version
