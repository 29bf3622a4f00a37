# shellcheck shell=sh
# Stops a script on macOS and Windows, and says what to use instead. WSL is Linux, and passes.
#
# This file is plain POSIX shell, because macOS has bash 3.2 and zsh. Source it before anything that needs a newer bash.
# In an interactive shell it returns 1 instead of exiting.

case "$(uname -s 2> /dev/null)" in
  Darwin)
    echo "error: Syndic's scripts need Linux, and do not run on macOS" >&2
    echo 'hint:  use a Linux virtual machine or a container with Debian 12 or 13 or Ubuntu 24.04, and clone the repository there' >&2
    case "$-" in *i*) return 1 ;; *) exit 1 ;; esac ;;
  MINGW* | MSYS* | CYGWIN* | *_NT*)
    echo "error: Syndic's scripts need Linux, and do not run in Git Bash, MSYS2 or Cygwin on Windows" >&2
    echo 'hint:  use WSL 2 with Ubuntu (wsl --install -d Ubuntu-24.04), and clone the repository into your home directory there' >&2
    case "$-" in *i*) return 1 ;; *) exit 1 ;; esac ;;
esac
