# make serve          Build the web app, serve it at http://127.0.0.1:8080/ and rebuild on changes. PORT=9000 sets the port.
# make test           Run the script tests, the quick native tests and the main user journeys in Chromium.
# make test FULL=1    Also run the lints, the slow native tests, the release build, all browser tests, raft-rs and WASI.
# make test-packaging Test cargo install, Trunk, the real site generators, and make serve and make test as a new user.
# make test-release   Run every stage that a plain `make test` leaves out.
# make check          Run the lints and the native tests. `scripts/test.sh --help` lists all stages.
# make show           Run one browser test in a visible window: make show TEST="part of its name"
# make golden         Regenerate the golden files after an intended change, and list the ones that changed.
# make pictures       Regenerate the screenshots and exported pictures in the README and the manual.
# make build          Build the optimized web app into dist/.
# make package        Create a static site archive and an npm package in target/package/.
# make bench          Benchmark the engine (native, WebAssembly and beside raft-rs) and the counterexample search.
# make bench-features Benchmark every feature through the CLI and the web app. ARGS="gif --seed 2" selects cases and inputs.
# make bench-raft-rs  Run only the benchmark beside raft-rs.
# make compare-etcd   Run the same scenarios on real etcd and on the etcd preset. Needs etcd on PATH, or ETCD=PATH.
# Targets install missing dependencies first. When run as root on Debian, the test targets use apt-get.

.PHONY: help serve test test-packaging test-release check show golden pictures build package bench bench-features bench-raft-rs compare-etcd
.DEFAULT_GOAL := serve

# Finds Rust in a shell that was opened before rustup installed it.
export PATH := $(PATH):$(or $(CARGO_HOME),$(HOME)/.cargo)/bin

help:
	@sed -n '/^$$/q; s/^# //p' Makefile

serve:
	@scripts/install.sh
	@node scripts/serve.mjs

test:
	@scripts/install.sh $(if $(FULL),full,tests)
	@scripts/test.sh --quick $(if $(FULL),--full)

test-packaging:
	@scripts/install.sh packaging
	@scripts/test.sh --packaging

test-release:
	@scripts/install.sh release
	@scripts/test.sh --release

check:
	@scripts/install.sh
	@scripts/check.sh

show:
	@scripts/install.sh tests
	@node scripts/serve.mjs --build
	@PAGE=target/served SLOW_MO=300 node_modules/.bin/playwright test -c tests --project=app --headed --workers 1 --timeout 0 --grep "$(TEST)"

golden:
	@scripts/golden.sh

pictures:
	@scripts/install.sh tests
	@cargo build
	@node scripts/serve.mjs --build
	@node scripts/pictures/main.mjs

build:
	@scripts/install.sh
	@node scripts/build/release.mjs

package: build
	@scripts/package.sh

compare-etcd:
	@scripts/install.sh
	@cargo build
	@node scripts/compare-etcd/main.mjs

bench: bench-raft-rs
	@# As the command line is built, which cargo bench would not do by itself: a panic ends it.
	@RUSTFLAGS="-C panic=abort" cargo bench -p conclave --no-default-features
	@scripts/install.sh wasi
	@cargo bench -p conclave --no-default-features --target wasm32-wasip1 --bench engine

bench-features: build
	@scripts/install.sh tests
	@cargo build --release
	@node scripts/bench/main.mjs $(ARGS)

bench-raft-rs:
	@RUSTFLAGS="-C panic=abort" cargo bench --locked --manifest-path tests/raft-rs/Cargo.toml
