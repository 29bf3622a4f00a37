# shellcheck shell=bash
# Provides the project's Python tools. Source it after scripts/environment.sh:
#
#   . scripts/environment.sh && . scripts/python-env.sh && syndic_python_env
#   "$SYNDIC_PYTHON_BIN/ruff" check --no-cache tests/compat

syndic_python_root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

# Provides the environment of the release gate and the linters.
syndic_python_env() { syndic_python_named_env python tests/compat/requirements.txt; }

# syndic_python_named_env NAME REQUIREMENTS [PIP_OPTION...]: creates a virtual environment unless it is up to date, and
# exports its bin directory as SYNDIC_PYTHON_BIN. REQUIREMENTS is relative to the checkout.
syndic_python_named_env() {
  local venv="${XDG_CACHE_HOME:-$HOME/.cache}/syndic/$1" requirements=$2
  shift 2
  if ! syndic_python_is_current "$venv" "$requirements"; then
    mkdir -p "${venv%/*}" || return 1
    (
      flock 9 || exit 1
      # Another process may have created it while this one waited for the lock.
      syndic_python_is_current "$venv" "$requirements" || syndic_python_create "$venv" "$requirements" "$@"
    ) 9> "$venv.lock" || return 1
  fi
  export SYNDIC_PYTHON_BIN="$venv/bin"
}

# Fails, with a message, unless python3 is new enough.
syndic_python_require() {
  syndic_python_is_supported python3 && return
  syndic_say "error: Python 3.15 or newer is required, but python3 is $(python3 --version 2>&1)"
  return 1
}

syndic_python_is_supported() { "$1" -c 'import sys; sys.exit(sys.version_info < (3, 15))' 2> /dev/null; }

syndic_python_is_current() {
  cmp -s "$syndic_python_root/$2" "$1/requirements.txt" && syndic_python_is_supported "$1/bin/python"
}

# The copy of the requirements marks a complete environment. It is removed first and written last, so the next call
# redoes an interrupted installation.
syndic_python_create() {
  local venv=$1 requirements=$2
  shift 2
  if ! python3 -c 'import ensurepip, venv' 2> /dev/null; then
    syndic_apt_install "the packages of $requirements need a virtual environment" python3 python3-venv || return 1
  fi
  syndic_python_require || return 1
  syndic_say "installing the Python packages of $requirements into $venv"
  rm -f "$venv/requirements.txt" &&
    rm -rf "$venv" &&
    python3 -m venv "$venv" >&2 &&
    "$venv/bin/python" -m pip install --quiet --disable-pip-version-check "$@" -r "$syndic_python_root/$requirements" >&2 &&
    cp "$syndic_python_root/$requirements" "$venv/requirements.txt"
}
