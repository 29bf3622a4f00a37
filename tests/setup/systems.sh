# shellcheck shell=bash disable=SC2016,SC2034,SC2154
# Tests of the scripts on macOS, Windows and WSL. Part of tests/setup/run, which defines the machine.

stops_with_advice() {
  exits 1
  has err "error: Syndic's scripts need Linux"
  has err "$1"
  [ "$(wc -l < "$machine/err")" = 2 ] || failed 'expected only the error and its hint'
  is calls ''
}

# every_script_stops SYSTEM ADVICE
every_script_stops() {
  local script
  given system "$1"
  cp -r "$checkout/scripts" "$machine/checkout/"
  for script in "$checkout"/examples/*/demo; do install -D "$script" "$machine/checkout/${script#"$checkout"/}"; done
  # bash 3.2 lacks mapfile and most of shopt's options.
  echo 'enable -n mapfile readarray shopt' > "$machine/old-bash"
  for script in "$machine"/checkout/{scripts/{,lib/}*,examples/*/demo}; do
    # Only Cargo starts test-runner, and only after scripts/test has passed the check.
    [[ -f "$script" && -x "$script" && "$(sed -n 1p "$script")" == *bash && "$script" != */test-runner ]] || continue
    echo "${script#"$machine"/checkout/}"
    status=0
    (cd "$machine/home" && on_machine BASH_ENV="$machine/old-bash" "$script") > "$machine/out" 2> "$machine/err" < /dev/null || status=$?
    stops_with_advice "$2"
    is out ''
  done
  [ ! -e "$machine/target" ] || failed 'a script made the target directory'
  [ -z "$(find "$machine/home" -mindepth 1)" ] || failed 'a script wrote into the home directory'
}

test_every_script_stops_on_macos() { every_script_stops Darwin 'a Linux virtual machine or a container'; }
test_every_script_stops_on_windows() { every_script_stops MINGW64_NT-10.0-22631 'WSL 2 with Ubuntu'; }

test_every_shell_on_windows_is_recognised() {
  for system in MINGW32_NT-10.0 MSYS_NT-10.0-22631 CYGWIN_NT-10.0-22631 UCRT64_NT-10.0 Windows_NT; do
    given system "$system"
    run syndic_build
    stops_with_advice 'WSL 2 with Ubuntu'
  done
}

test_wsl_is_linux_and_not_windows() {
  given kernel 5.15.167.4-microsoft-standard-WSL2
  variables=(WSL_DISTRO_NAME=Ubuntu-24.04 OS=Windows_NT)
  run syndic_build
  links_system_rocksdb
}

test_a_script_without_errexit_stops_on_macos() {
  given system Darwin
  status=0
  on_machine "$BASH" -c '. "$MACHINE/checkout/scripts/environment.sh"; echo continued' > "$machine/out" 2> "$machine/err" || status=$?
  stops_with_advice macOS
  is out ''
}

test_an_interactive_shell_on_macos_stays_open_and_unchanged() {
  given system Darwin
  on_machine "$BASH" --norc +m -ic '. "$MACHINE/checkout/scripts/environment.sh"; echo "$? ${syndic_root-unset}"' \
    > "$machine/out" 2> "$machine/err" < /dev/null
  is out '1 unset'
  has err 'do not run on macOS'
}

test_a_checkout_on_windows_keeps_its_line_ends() {
  local repository=$machine/repository
  # A source archive needs no git.
  command -v git > /dev/null || return 0
  ln -s "$(command -v git)" "$machine/bin/"
  mkdir -p "$repository"/{scripts,web}
  cp "$checkout/.gitattributes" "$repository/"
  printf 'one\ntwo\n' | tee "$repository/scripts/demo" > "$repository/web/check"
  printf 'one\r\ntwo\r\n' > "$repository/orders.csv"
  run 'cd "$MACHINE/repository"; git init -q; git config core.autocrlf true; git add .; git checkout-index --all --prefix=../clone/'
  exits 0
  is clone/scripts/demo $'one\ntwo'
  is clone/web/check $'one\ntwo'
  is clone/orders.csv $'one\r\ntwo\r'
}
