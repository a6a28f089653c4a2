#!/usr/bin/env bash
# Grapevine's one command. Run it without arguments for what it does.
#
# Everything it makes lies in build/, and nothing that did not change is made
# again: Go and npm know what has changed, tools/site/assemble.mjs compares contents.
set -euo pipefail
readonly caller=$PWD # file names in arguments are relative to it
unset CDPATH # with it cd prints the folder, and may choose another
cd "$(dirname "${BASH_SOURCE[0]}")"
readonly out=build
# For all that Go compiles, so that builds and tests share its cache, in whatever folder they lie.
# Tables for debuggers would take a tenth of the compiler's time.
readonly go_flags=(-trimpath -gcflags=all=-dwarf=false)
readonly profile=wasm/engine/default.pgo # tells the compiler what to inline

usage() {
  cat <<'TEXT'
Usage: ./build.sh COMMAND

  serve [-port N]     build everything and serve the site on localhost (port 8080; 0: any)
  test [quick]        install what the tests need, run them all; quick: the shorter runs, without browsers and other programs
  bench [NAME]        print the benchmark table, or those figures whose name contains NAME
  run LAB [...]       run a lab without a browser; ./build.sh run -help tells more
  bridge LAB [...]    let other programs talk to a lab over TCP; ./build.sh bridge -help tells more
  judge LAB [...]     judge a program or a server that you have written, in any language; ./build.sh judge -help tells more
  site DIR            put the finished static site into DIR
  binary FILE         one program with run, bridge, judge and the site, for machines that have nothing else
  scorm LAB FILE.zip  a lab with its lesson, for the gradebook of Moodle, Canvas or Blackboard
  shots DIR [LAB]     screenshots of every lab, or of one, into DIR
  shots FILE.png      the picture in the README (docs/screenshot.png)
  edge [-port N]      serve the site with runs on demand and short links, as Cloudflare would; docs/edge.md tells more
  edge COMMAND [...]  what wrangler, Cloudflare's own program, does with it: login, deploy, secret put ...
TEXT
}

main() {
  local command=${1:-help}
  shift || true
  [[ ! "$command ${1:-}" =~ ^(site|binary|shots)\ (-h|--?help)$ ]] || command=help # not a name to write to
  case $command in
    serve) serve "$@" ;;
    test) source tests/steps.sh; run_tests "$@" ;;
    bench) bench "$@" ;;
    run | bridge | judge) exec_engine "$command" "$@" ;;
    site) site "$@" ;;
    binary) binary "$@" ;;
    package) package ;; # npm calls it
    scorm) scorm "$@" ;;
    shots) shots "$@" ;;
    edge) edge "$@" ;;
    help | -h | -help | --help) usage ;;
    *) usage >&2; fail "there is no command \"$command\"" ;;
  esac
}

# fail ends the script with status 2: the caller asked for what cannot be done.
fail() {
  echo "build.sh: $*" >&2
  exit 2
}

step() { echo "-- $*" >&2; }

# ---- what the machine must have ----

need_go() {
  command -v go >/dev/null || fail "Go is missing: install Go 1.26 or newer from go.dev, then run this again"
  local have
  have=$(go env GOVERSION)
  [[ $have =~ ^go1\.([0-9]+) && ${BASH_REMATCH[1]} -ge 26 ]] || [[ $have == devel* ]] ||
    fail "this needs Go 1.26 or newer, and $have is installed"
}

need_node() {
  command -v node >/dev/null && command -v npm >/dev/null ||
    fail "Node and npm are missing: install Node 20 or newer (it brings npm), then run this again"
  local have
  have=$(node -p 'process.versions.node.split(".")[0]')
  ((have >= 20)) || fail "this needs Node 20 or newer, and version $have is installed"
}

# need_npm DIR NAME [FLAG...] installs what DIR/package.json asks for, when it changed.
need_npm() {
  local dir=$1 name=$2
  need_node
  [[ $dir/node_modules/.package-lock.json -nt $dir/package-lock.json ]] && return
  step "$name"
  npm ci --prefix "$dir" "${@:3}" --no-fund --no-audit --loglevel=error >&2
  touch "$dir/node_modules/.package-lock.json"
}

# Without scripts: ours would build the npm package.
need_npm_packages() { need_npm . "npm packages" --ignore-scripts; }

# Cloudflare's own program, 200 MB with the server that it runs Workers in: for the edge alone.
need_wrangler() { need_npm tests/edge wrangler; }

need_marks() { need_npm tests/marks "what judges packages for learning platforms" --ignore-scripts; }

# need_debian PROGRAM PACKAGE: installs the package when the program is missing.
need_debian() {
  local program=$1 package=$2
  have_program "$program" && return
  if [[ $(id -u) == 0 ]] && command -v apt-get >/dev/null; then
    step "installing $package"
    { apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$package"; } \
      </dev/null >&2 || fail "could not install $package; install it by hand, then run this again"
    return
  fi
  fail "the tests need $program; install it (on Debian: sudo apt-get install $package), then run this again"
}

have_program() {
  case $1 in
    "a Chinese font") [[ -n $(fc-list :lang=zh 2>/dev/null) ]] ;;
    python3-*) /usr/bin/python3 -c "import ${1#python3-}" 2>/dev/null ;;
    *) command -v "$1" >/dev/null ;;
  esac
}

need_chromium() {
  need_debian chromium chromium
  need_debian fc-list fontconfig
  need_debian "a Chinese font" fonts-noto-cjk
}

need_browsers() {
  need_chromium
  need_debian firefox-esr firefox-esr
  # Safari's engine, and a screen in memory for it; the package brings MiniBrowser.
  need_debian WebKitWebDriver webkit2gtk-driver
  need_debian Xvfb xvfb
}

# ---- building ----

# build_site DIR QUALITY [first|rest]: the static site; QUALITY is brotli's, 11 at most.
# "first" builds gossip's labs alone; "rest" builds all, and keeps the files of "first", which may be open in a tab.
build_site() {
  local dir=$1 quality=$2 part=${3:-} tags= family=
  [[ $part != first ]] || tags=first family=gossip # see wasm/labs/first.go
  need_go
  need_npm_packages
  step "labs${family:+ of $family}"
  build_engine_wasm -tags="$tags"
  step "programs"
  list_labs & # it takes one core, and so does most of what Go has left to do
  local listing=$!
  # All at once: Go makes them side by side, and only those that changed.
  mkdir -p "$out/programs"
  build_wasm -o "$out/programs/" ./wasm/page/$family*/
  wait $listing
  step "site in $dir"
  ((quality < 11)) || step "what is new there is compressed as hard as brotli can: up to some minutes"
  local prune=
  [[ $dir != "$out"/* || $part == rest ]] || prune=--prune
  node tools/site/assemble.mjs --dir "$dir" --quality "$quality" $prune \
    --made "$out" --go-js "$(go env GOROOT)/lib/wasm/wasm_exec.js" \
    --table "$(paste -sd ' ' "$out/programs.txt")" --recordings "$(paste -sd ' ' "$out/recordings.txt")"
}

# list_labs has the engine write what the site is told of the labs: the catalogue, their titles, the
# program of each (LAB=PROGRAM), and the beginnings of their runs with their links. It
# is the engine for Node: its packages are the programs' own, so that a first build
# compiles all labs once, and not natively too.
list_labs() {
  cmp -s "$out/engine.wasm" "$out/listed.wasm" && return
  rm -f "$out/listed.wasm" # if this engine fails midway, the files are no longer those of the last
  # Go in Node takes at most 8 KB of arguments and environment.
  local engine=(env -i "PATH=$PATH" "HOME=${HOME:-}" node "$(go env GOROOT)/lib/wasm/wasm_exec_node.js" "$out/engine.wasm")
  "${engine[@]}" catalogue >"$out/catalogue.cbor"
  "${engine[@]}" titles >"$out/titles.cbor"
  "${engine[@]}" programs >"$out/programs.txt"
  "${engine[@]}" record "$out" >"$out/recordings.txt"
  cp "$out/engine.wasm" "$out/listed.wasm"
}

# build_wasm ARGS...: go build for browsers and for Node. It leaves out the commit: one
# that does not change the labs is no update for visitors.
build_wasm() {
  GOOS=js GOARCH=wasm go build "${go_flags[@]}" -buildvcs=false -ldflags='-s -w' -pgo=$profile "$@"
}

# build_edge: the site and the Worker beside it.
build_edge() {
  build_site "$out/site" 6
  printf '*.br\n*.gz\n' >"$out/site/.assetsignore" # Cloudflare compresses itself
  # The page offers short links where its own address comes with this header.
  local headers
  headers=$'\n'$(cat "$out/site/_headers" 2>/dev/null || true)$'\n'
  [[ $headers == *$'\n/\n'* ]] || headers+=$'/\n'
  echo "${headers/$'\n/\n'/$'\n/\n  Grapevine-Links: /api/links\n'}" >"$out/site/_headers"
  build_worker
}

# build_worker: the two programs of wasm/edge, and the scripts that start them.
build_worker() {
  step "worker"
  local program
  mkdir -p "$out/edge"
  for program in links runs; do
    build_wasm -tags="$program" -o "$out/edge-$program.wasm" ./wasm/edge
    node tools/site/slim.mjs "$out/edge-$program.wasm" "$out/edge/$program.wasm"
  done
  cp -f wasm/edge/*.mjs "$(go env GOROOT)/lib/wasm/wasm_exec.js" "$out/edge/"
  edge_config
}

edge_config() {
  mkdir -p "$out/edge"
  cp wasm/edge/wrangler.jsonc "$out/edge/"
}

# wrangler ARGS...: without its banner it does not ask for newer versions of itself.
wrangler() {
  WRANGLER_SEND_METRICS=false WRANGLER_HIDE_BANNER=true exec node tests/edge/node_modules/wrangler/bin/wrangler.js "$@" --config "$out/edge/wrangler.jsonc"
}

# build_native ARGS...: go build for this machine. With the same flags, engine and binary share what is compiled.
# Go finds the profile by itself, beside the engine's main.go.
build_native() { go build "${go_flags[@]}" "$@"; }

build_engine() {
  need_go
  mkdir -p "$out"
  build_native -o "$out/engine" ./wasm/engine
}

# build_engine_wasm: the same engine for Node, which the digests are compared with, too.
build_engine_wasm() {
  mkdir -p "$out"
  build_wasm "$@" -o "$out/engine.wasm" ./wasm/engine
}

# ---- commands ----

serve() {
  local server=(node tools/site/serve.mjs -dir "$out/site" "$@")
  if [[ -e $out/site/index.html ]]; then
    build_site "$out/site" 6
    exec "${server[@]}"
  fi
  # The first time there is a page to open while most protocols are still being compiled.
  build_site "$out/site" 6 first
  step "gossip's labs can be opened now, while the others are built"
  "${server[@]}" &
  local serving=$!
  trap "kill $serving" EXIT
  build_site "$out/site" 6 rest
  step "all labs are there: reload the page"
  wait $serving
}

site() {
  [[ $# == 1 ]] || fail "site takes the folder to put the site into: ./build.sh site DIR"
  build_site "$(from_caller "$1")" 11
}

# binary FILE: the engine with the site's files in place of those in wasm/engine/site/files.
binary() {
  [[ $# == 1 ]] || fail "binary takes the file to make: ./build.sh binary FILE"
  build_site "$out/site" 6
  node tools/site/overlay.mjs "$out/site" wasm/engine/site/files >"$out/overlay.json"
  step "binary"
  build_native -ldflags="-s -w" -overlay "$out/overlay.json" -o "$(from_caller "$1")" ./wasm/engine
}

# package makes what the npm package holds besides npm/. An install from git waits for
# that, so it compresses quickly; npm pack compresses as hard as brotli can.
package() {
  local site=$out/site quality=6
  [[ ${npm_command:-} != pack ]] || site=$out/bench quality=11
  build_site "$site" $quality
  step "npm package"
  node tools/site/package.mjs --site "$site" --engine "$out/engine.wasm" --quality $quality \
    --go-js "$(go env GOROOT)/lib/wasm/wasm_exec.js" --dir "$out/package"
}

scorm() {
  build_site "$out/site" 6
  exec_engine scorm -site "$PWD/$out/site" "$@"
}

edge() {
  need_go
  need_wrangler
  case ${1:-} in
    "" | -*) serve_edge "$@" ;;
    deploy) build_edge; wrangler "$@" ;; # before an &&, bash would go on after an error of the build
    *) edge_config; wrangler "$@" ;;
  esac
}

# serve_edge [-port N]: nothing of it leaves this machine. The short links are kept.
serve_edge() {
  local port=8080
  if [[ $# == 2 && $1 =~ ^--?port$ && $2 =~ ^[0-9]+$ ]]; then
    port=$2
  elif (($#)); then
    fail "edge takes -port N, or a command of wrangler, got \"$*\""
  fi
  [[ ${GRAPEVINE_KEY:-} != *[\"\\\$$'\n']* ]] || fail "GRAPEVINE_KEY has a quote, a backslash, a dollar sign or a line's end in it: wrangler would read another key"
  build_edge
  # In a file, for a command line can be read by everybody on this machine.
  (umask 077 && printf '%s' "${GRAPEVINE_KEY:+GRAPEVINE_KEY=\"$GRAPEVINE_KEY\"}" >"$out/edge/.dev.vars")
  CI=1 CLOUDFLARE_CF_FETCH_ENABLED=false wrangler dev --local --ip 127.0.0.1 --port "$port" --inspector-port 0 \
    --persist-to "$out/edge-links"
}

exec_engine() {
  build_engine
  local engine=$PWD/$out/engine
  cd "$caller"
  exec "$engine" "$@"
}

# from_caller FILE: its absolute path.
from_caller() {
  case $1 in
    /*) echo "$1" ;;
    *) echo "$caller/$1" ;;
  esac
}

bench() {
  need_chromium
  build_for_browsers
  # As a real host would send it: what is downloaded is one of the figures.
  build_site "$out/bench" 11
  (cd tests/e2e && go run ./bench "$@")
}

shots() {
  [[ $# == 1 || $# == 2 ]] || fail "shots takes a folder, and perhaps a lab: ./build.sh shots DIR [LAB]"
  need_chromium
  build_for_browsers
  local dir file=
  dir=$(from_caller "$1")
  [[ $1 != *.png ]] || { file=/$(basename "$dir") dir=$(dirname "$dir"); }
  mkdir -p "$dir"
  (cd tests/e2e && go run ./shots "$dir$file" "${@:2}")
}

# build_for_browsers: what tests/e2e reads; see tests/e2e/browser.
build_for_browsers() {
  build_site "$out/site" 6
  build_engine
}

main "$@"
