# shellcheck shell=bash
# What scripts/test and scripts/soak share: installing tools, and running tests with cargo-nextest. Source it after
# scripts/environment.sh, in the root of the checkout.

syndic_tools=${XDG_CACHE_HOME:-$HOME/.cache}/syndic/tools
syndic_nextest=(cargo-nextest 0.9.132)

# syndic_prebuilt_tool NAME VERSION: puts a program on the PATH without compiling it. It takes conda-forge's build if
# micromamba is installed. Returns 1 if there is none.
syndic_prebuilt_tool() {
  local name=$1 version=$2 prefix=$syndic_tools/$1
  PATH=$PATH:$prefix/bin
  if command -v "$name" > /dev/null; then return 0; fi
  command -v micromamba > /dev/null || return 1
  syndic_say "installing $name from conda-forge into $prefix"
  micromamba create -y -q -p "$prefix" -c conda-forge "$name>=$version" >&2 || { rm -rf "$prefix"; return 1; }
}

# syndic_cargo_tool NAME VERSION: the same, but otherwise compiles VERSION.
syndic_cargo_tool() {
  if syndic_prebuilt_tool "$1" "$2"; then return 0; fi
  syndic_say "compiling $1 $2 into $syndic_tools/$1, once"
  (unset CARGO_TARGET_DIR && cargo install --locked --root "$syndic_tools/$1" "$1@$2" >&2)
}

syndic_need_nextest() { syndic_cargo_tool "${syndic_nextest[@]}"; }

# syndic_missing_test_packages TIER: prints the Debian packages of the tools that a tier runs and that are not installed.
syndic_missing_test_packages() {
  local tool tools=(jq openssl softhsm2-util:softhsm2)
  [ "$1" = clients ] || tools+=(curl shellcheck xmllint:libxml2-utils)
  for tool in "${tools[@]}"; do command -v "${tool%:*}" > /dev/null || echo "${tool#*:}"; done
}

# syndic_ignored_tests REASON...: prints the names of the tests that are marked #[ignore = "REASON"], one a line.
syndic_ignored_tests() {
  local IFS='|'
  # shellcheck disable=SC2016 # awk expands it.
  find . \( -name target -o -name node_modules -o -name .git \) -prune -o -type f -name '*.rs' -print0 |
    xargs -0 -r awk -v mark="^#.ignore = \"($*)\".\$" '{ sub(/^ +/, "") }
      $0 ~ mark { is_marked = 1 }
      is_marked && /^(pub )?(async )?fn / { sub(/^(pub )?(async )?fn /, ""); sub(/\(.*/, ""); print; is_marked = 0 }'
}

# syndic_artifacts_are_among PART WHOLE: whether every crate of one build is also in another, with the same features,
# profile and files. Both are files with the output of `cargo build --message-format json`. Prints those that are not.
syndic_artifacts_are_among() {
  awk '!/"reason":"compiler-artifact"/ { next }
    { sub(/,"fresh":(true|false)/, "") }
    FILENAME == ARGV[1] { whole[$0]; next }
    { count++ }
    !($0 in whole) { others++; gsub(/"manifest_path".*"profile"/, "\"profile\""); print "error: not shared: " $0 }
    END { printf "%d of %d artifacts are shared\n", count - others, count; exit others > 0 || count == 0 }' "$2" "$1"
}
