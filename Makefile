# `make help` lists the targets. Without make, use `go run ./scripts/NAME` for .build/NAME.

PORT ?= 8080
OUT ?= dist
AT ?=
RELEASE ?=
PREFIX ?= $(HOME)/.local
BENCH ?= tools,npm,build,all
FUZZTIME ?= 10s

# Some shells leave the ~ in PREFIX=~/dir unexpanded.
BINDIR = $(DESTDIR)$(patsubst ~%,$(HOME)%,$(PREFIX))/bin

# The site builder, the test runner and the fast tests take longer to compile than to run, so only
# the compressor is fully optimised. They use the same flags, because each set of flags has its own
# entries in Go's build cache. The flags reach nothing that is shipped.
QUICK_FLAGS = -ldflags=-w '-gcflags=all=-l -dwarf=false' -gcflags=kaenlog/scripts/site/pack/archive/...=

.PHONY: help serve build browsers dist edge edge-dev install package quick test test-all test-kafka test-cluster test-groups test-transactions lint bench fuzz fmt clean
.DEFAULT_GOAL := help

help: ## list the targets
	@sed -n 's/^\([a-z-]*\):.*## /\1|/p' $(MAKEFILE_LIST) | awk -F'|' '{printf "make %-17s %s\n", $$1, $$2}'

# Go decides whether these are up to date. They are not started with `go run`, which does not pass
# a termination signal on.
.PHONY: .build/site .build/ci
.build/site .build/ci:
	@test -e $@ || echo "compiling scripts/$(@F); the first time, Go also compiles its libraries"
	@CGO_ENABLED=0 GOGC=400 go build $(QUICK_FLAGS) -o .build/ ./scripts/$(@F)

serve: OUT = .build/serve
serve: .build/site ## serve the site on 127.0.0.1 while it builds (PORT=8080, or the next free port; OUT)
	@exec .build/site serve -port $(PORT) -out $(OUT)

build: .build/site ## build the static site into dist/ (OUT=dist; AT=URL, its public address)
	@.build/site build -out $(OUT) $(if $(AT),-at $(AT))

dist: .build/site ## build the site and the offline course (OUT, AT; RELEASE=1 adds the files of make package)
	@.build/site dist -out $(OUT) $(if $(AT),-at $(AT)) $(if $(RELEASE),-release=$(RELEASE))

edge: .build/site ## build the Cloudflare worker (HTTP API and site) into .build/edge/ (AT)
	@.build/site edge $(if $(AT),-at $(AT))

edge-dev: edge ## run the Cloudflare worker locally with wrangler (PORT; needs Node)
	@test -e site/node_modules/.bin/wrangler || npm --prefix site ci --no-audit --no-fund
	@WRANGLER_SEND_METRICS=false exec site/node_modules/.bin/wrangler dev \
		-c .build/edge/wrangler.jsonc --ip 127.0.0.1 --port $(PORT)

install: ## install klog into PREFIX/bin (PREFIX=~/.local, DESTDIR)
	@go build -o "$(BINDIR)/" ./scripts/klog
	@echo "installed klog in $(BINDIR)"

package: OUT = .build/release
package: .build/site ## write the npm tarball, offline zip, klog (source and binaries) and checksums to .build/release/ (OUT)
	@.build/site package -out "$(OUT)"

quick: .build/ci ## run the fast tests that are nearest to the files you have edited
	@.build/ci quick

test: .build/ci ## run the fast tests in Go, Node and Chromium (TEST_TIER=ci or full adds slower ones)
	@.build/ci

test-all: .build/ci ## run the full tier: also other browsers, hosts, installs, crash matrices, mutations (TEST_EXHAUSTIVE=1: every variant)
	@.build/ci -all

test-kafka: .build/ci ## compare with a real Kafka (KAFKA_VERSION=4.1.0 or 4.4.0); needs a JDK and Maven
	@.build/ci kafka

test-cluster: .build/ci ## compare with a real Kafka cluster of three brokers (KAFKA_VERSION); needs the same
	@.build/ci cluster

test-groups: .build/ci ## run seven clients' group consumers and 20 kills against klog serve; installs the clients
	@.build/ci groups

test-transactions: .build/ci ## run three clients' transactions, and Kafka Streams through 20 kills, against klog serve
	@.build/ci transactions

browsers: .build/ci ## run every variant of the Node and browser tests (Chromium, Firefox, WebKit, site generators)
	@TEST_EXHAUSTIVE=1 .build/ci -all -only tools,npm,build,node,browser,firefox,webkit,generators

lint: .build/ci ## run the static checks: gofmt, go vet, staticcheck, tsc, ESLint, ruff, mypy, actionlint
	@.build/ci -only npm,gofmt,vet,staticcheck,js,python,workflows

bench: .build/ci ## benchmark klog, Kafka and the site into site/docs/performance.md (BENCH=go: the engine)
	@.build/ci bench -only $(BENCH)

fuzz: .build/ci ## run each fuzz target in turn (FUZZTIME=10s each)
	@.build/ci fuzz -time $(FUZZTIME)

fmt: ## format the Go files
	@gofmt -w engine wasm scripts

clean: ## remove the build output (keeps node_modules)
	@rm -rf dist .build
