# Every target is one command that also runs without make. `make help` lists them.

PORT ?= 8080
OUT ?= dist
AT ?=
PREFIX ?= $(HOME)/.local
BENCH ?= beside,tools,npm,build,sizes,site,edge
FUZZTIME ?= 10s

# Some shells leave the ~ in PREFIX=~/dir unexpanded.
BINDIR = $(DESTDIR)$(patsubst ~%,$(HOME)%,$(PREFIX))/bin

# The site builder and the fast tests take longer to compile than to run, so only the compressor is
# fully optimised. They use the same flags, because each set of flags has its own entries in Go's
# build cache. The flags are in the environment so that they also reach the tests that build klog.
QUICK_FLAGS = -ldflags=-w '-gcflags=all=-l -dwarf=false' -gcflags=kaenlog/scripts/site/archive/...=
QUICK_GO = CGO_ENABLED=0 GOGC=400 GOFLAGS="$(shell go env GOFLAGS) $(QUICK_FLAGS)" go

.PHONY: help serve build browsers dist edge edge-dev install package quick test test-all test-kafka test-cluster test-groups test-transactions lint bench fuzz fmt clean
.DEFAULT_GOAL := help

help: ## list the targets
	@sed -n 's/^\([a-z-]*\):.*## /\1|/p' $(MAKEFILE_LIST) | awk -F'|' '{printf "make %-17s %s\n", $$1, $$2}'

# Not `go run`: it does not pass a termination signal on, and the server would stay.
serve: ## build the site and serve it on 127.0.0.1 (PORT=8080, or the next free port)
	@test -e .build/site || echo "the first build takes a minute or two, later ones seconds"
	@$(QUICK_GO) build -o .build/site ./scripts/site
	@exec .build/site serve -port $(PORT) -out $(OUT)

build: ## build the static site into dist/ (OUT=dist; AT=URL, its public address)
	@go run ./scripts/site build -out $(OUT) $(if $(AT),-at $(AT))

dist: ## build the site, plus the offline zip and single-file course in dist/downloads/ (OUT, AT)
	@go run ./scripts/site dist -out $(OUT) $(if $(AT),-at $(AT))

edge: ## build the Cloudflare worker (HTTP API and site) into .build/edge/ (AT)
	@go run ./scripts/site edge $(if $(AT),-at $(AT))

edge-dev: edge ## run the Cloudflare worker locally with wrangler (PORT; needs Node)
	@test -e site/node_modules/.bin/wrangler || npm --prefix site ci --no-audit --no-fund
	@WRANGLER_SEND_METRICS=false exec site/node_modules/.bin/wrangler dev \
		-c .build/edge/wrangler.jsonc --ip 127.0.0.1 --port $(PORT)

install: ## install klog into PREFIX/bin (PREFIX=~/.local, DESTDIR)
	@go build -o "$(BINDIR)/" ./scripts/klog
	@echo "installed klog in $(BINDIR)"

package: OUT = .build/release
package: ## write the npm tarball, offline zip, klog archives and checksums to .build/release/ (OUT)
	@go run ./scripts/site package -out "$(OUT)"

quick: ## run the fast tests that are nearest to the files you have edited
	@$(QUICK_GO) run ./scripts/ci quick

test: ## build the product and try each part once in Go, Node and Chromium (.ci/run adds the rest)
	@$(QUICK_GO) run ./scripts/ci

test-all: ## run all tests: also other browsers, hosts, installs, crash matrices, mutations
	@go run ./scripts/ci -all

test-kafka: ## compare with a real Kafka (KAFKA_VERSION=4.1.0 or 4.4.0); installs a JDK and Maven
	@go run ./scripts/ci kafka

test-cluster: ## compare with a real Kafka cluster of three brokers (KAFKA_VERSION); installs the same
	@go run ./scripts/ci cluster

test-groups: ## run seven clients' group consumers and 20 kills against klog serve; installs the clients
	@go run ./scripts/ci groups

test-transactions: ## run three clients' transactions, and Kafka Streams through 20 kills, against klog serve
	@go run ./scripts/ci transactions

browsers: ## run all browser tests (Chromium, Firefox, WebKit) and the site generator examples
	@go run ./scripts/ci -exhaustive \
		-only tools,npm,build,node,browser,firefox,webkit,generators

lint: ## run the static checks: gofmt, go vet, staticcheck, tsc, ESLint, ruff and mypy
	@go run ./scripts/ci -only npm,gofmt,vet,staticcheck,js,python

bench: ## benchmark klog, Kafka and the site into site/docs/performance.md (BENCH=go: the engine)
	@go run ./scripts/ci bench -only $(BENCH)

fuzz: ## run each fuzz target in turn (FUZZTIME=10s each)
	@go run ./scripts/ci fuzz -time $(FUZZTIME)

fmt: ## format the Go files
	@gofmt -w engine wasm scripts

clean: ## remove the build output (keeps node_modules)
	@rm -rf dist .build
