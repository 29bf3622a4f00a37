# shellcheck shell=bash
# Sourced by the scripts of the Python SDK and the conformance scenario. Sets `root` to the checkout, and
# SYNDIC_PYTHON_BIN to the programs of sdk/python/requirements.txt, which it installs if necessary.

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=environment.sh
. "$root/scripts/environment.sh"
# shellcheck source=python-env.sh
. "$root/scripts/python-env.sh"
syndic_python_named_env sdk-python sdk/python/requirements.txt
