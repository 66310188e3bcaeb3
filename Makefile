# make help prints "##@ group" and "target: ## text; next line". Recipes are scripts/*, which say more about themselves.
.DEFAULT_GOAL := help
.PHONY: help docs build clients lint test test-more test-mongodb test-long test-clients conformance system-test endurance run format clean bench images docker-build docker-push package release bundle build-single build-master build-worker apply apply-master apply-worker delete delete-master delete-worker status certificates directories backup restore
MAKEFLAGS += --no-print-directory

# Of the images: TO=tar|engine|registry PREFIX= TAG= PLATFORM= BASE=; scripts/images says what they mean.
image_options = $(if $(TO),--to "$(TO)") $(if $(PREFIX),--prefix "$(PREFIX)") $(if $(TAG),--tag "$(TAG)") $(if $(PLATFORM),--platform "$(PLATFORM)") $(if $(BASE),--base "$(BASE)") $(if $(READY_MADE),--ready-made "$(READY_MADE)")
place_options = $(if $(HOST),--host "$(HOST)") $(if $(NAMESPACE),--namespace "$(NAMESPACE)")
render_options = $(place_options) $(if $(WITH),--with "$(WITH)") $(if $(INTO),--into "$(INTO)") -- $(image_options)
apply_options = $(place_options) $(if $(LOAD),--load "$(LOAD)")

##@ Get started
help: ## List the targets and their options
	@awk -F ': ## |; ' '/^##@ /{print gap substr($$0, 5) ":"; gap = "\n"} /^[a-z-]+: ## /{printf "  make %-13s %s\n", $$1, $$2; for (i = 3; i <= NF; i++) printf "%23s%s\n", "", $$i}' $(MAKEFILE_LIST)

# With job control, so that Ctrl-C is for the script only: make would end with an error at once, and not wait.
run: ## Start AION with an example pipeline, and show its traffic live; EXAMPLE=press SERVICES=my/services.yml FOR=20s PORTS=12000 STATE=folder; PROVIDER=engine|packages|environment (where RabbitMQ and Redis come from)
	@exec bash -c 'set -m; AION_STARTED_BY=$$$$ scripts/run "$$@"; exit $$?' run $(if $(FOR),--for "$(FOR)") $(if $(EXAMPLE),--example "$(EXAMPLE)") $(if $(SERVICES),--services "$(SERVICES)") $(if $(PROVIDER),--provider "$(PROVIDER)") $(if $(PORTS),--ports "$(PORTS)") $(if $(STATE),--state "$(STATE)")

docs: ## Build the manual as a searchable website in target/docs, and check its links
	@scripts/docs

##@ Develop
build: ## Compile AION, and check the formatting and null-safety of the Java code
	@scripts/build

format: ## Format the Java code
	@scripts/format

lint: ## Run the linters and type checkers on new code; FIX=yes (apply automatic fixes)
	@scripts/lint $(if $(FIX),--fix)

clean: ## Delete the build output, but keep the data of `make run` in .run
	@find . -name target -type d -not -path './.run/*' -prune -exec rm -rf {} +
	@rm -rf k8s/generated

##@ Test
test: ## Run the fast tests of every module, and start the servers that they need
	@scripts/verify

test-more: ## Run the slow tests, and test clients, connectors and an older RabbitMQ
	@scripts/verify --more
	@scripts/test-clients
	@scripts/verify -- sh -c 'microservices/test --tb=short && examples/camera-watch/run --test'

test-clients: ## Test the client libraries for Python, Go and Node.js; LANGUAGES="python go"
	@scripts/test-clients $(LANGUAGES)

test-mongodb: ## Test logging and erasure on a real mongod, from PATH or AION_TEST_MONGOD
	@scripts/verify -Pmongodb

test-long: ## Run the fast, slow, conformance and system tests, with longer stress tests
	@scripts/verify --long

conformance: ## Check that gRPC and AMQP clients behave the same in every language; KIT=grpc|amqp LANGUAGES="python go" CASE=id
	@$(if $(filter amqp,$(KIT)),,scripts/conformance $(LANGUAGES) $(if $(CASE),--case "$(CASE)"))
	@$(if $(filter grpc,$(KIT)),,scripts/conformance amqp $(LANGUAGES) $(if $(CASE),--case "$(CASE)"))

system-test: ## Test the packages, the images and, if one is available, a two-node cluster
	@scripts/system-test

endurance: ## Inject random changes and failures, and check that no reading is lost; SEED=7 FOR=10m ON=clone|package|cluster STEPS=file (repeat a failed run)
	@testing/endurance/run "$(or $(ON),clone)" $(if $(SEED),--seed "$(SEED)") $(if $(FOR),--for "$(FOR)") $(if $(STEPS),--steps "$(STEPS)")

bench: ## Run the benchmarks for the figures in README; WHAT=name (one benchmark) WHAT=figures (docs/reference/figures.md)
	@scripts/bench $(WHAT)

##@ Package and release
package: ## Build a Debian package and a tar.gz in target/, with Java included; PLATFORM=linux/arm64 JMODS=folder (the JDK modules for that platform)
	@scripts/package $(if $(PLATFORM),--platform "$(PLATFORM)") $(if $(JMODS),--jmods "$(JMODS)")

clients: ## Package the client libraries of all languages in clients/dist
	@scripts/clients pack $(LANGUAGES)

images: ## Build a container image of each service and example; TO=tar|engine|registry PREFIX= TAG= PLATFORM= BASE= READY_MADE=all
	@scripts/images $(image_options)

bundle: ## Pack images, manifests and aionctl into a signed file for offline installs; SERVICES= WITH= PLATFORM= KEY= FILE= READY_MADE=
	@scripts/bundle make $(if $(SERVICES),--services "$(SERVICES)") $(if $(FILE),--file "$(FILE)") $(if $(KEY),--key "$(KEY)") $(if $(WITH),--with "$(WITH)") $(if $(PLATFORM),--platform "$(PLATFORM)") $(if $(READY_MADE),--ready-made "$(READY_MADE)")

release: ## Build the packages, clients and checksums of a release in target/release; VERSION=1.2.0 PLATFORM=linux/amd64 JMODS=folder
	@scripts/release "$(VERSION)" "$(PLATFORM)" "$(JMODS)"

##@ Install on Kubernetes
build-single: ## Build the images and the manifest for a single-node cluster; NAMESPACE=prj|default WITH="components" INTO=folder (for kubectl apply -k)
	@scripts/k8s render single $(render_options)

build-master: ## Build the images and the manifest for the master node of a cluster; HOST=node WITH="components" INTO=folder
	@scripts/k8s render master $(render_options)

build-worker: ## Build the images and the manifest for a worker node; HOST=node WITH="components" INTO=folder
	@scripts/k8s render worker $(render_options)

directories: ## Create AION's data folders on this machine (needs root); NAMESPACE=prj HOST=node (for a worker) ROOT=folder (a mounted disk)
	@scripts/k8s directories $(place_options) $(if $(ROOT),--root "$(ROOT)")

apply: ## Check the cluster, then deploy the manifest from `make build-single`; NAMESPACE=prj LOAD="command that imports images"
	@scripts/k8s apply single $(apply_options)

apply-master: ## Check the cluster, then deploy the manifest from `make build-master`; LOAD="command that imports images"
	@scripts/k8s apply master $(apply_options)

apply-worker: ## Deploy the manifest from `make build-worker`, and join the master; HOST=node LOAD="command that imports images"
	@scripts/k8s apply worker $(apply_options)

##@ Operate on Kubernetes
status: ## Show what runs on each node, and fail if AION is unhealthy
	@scripts/k8s status

certificates: ## Renew RabbitMQ's certificate in an installation built with WITH="tls"; NAMESPACE=prj HOST=node (for a worker)
	@scripts/k8s certificates $(place_options)

backup: ## Back up one node's AION to a new file. AION is stopped during the backup; TO=file HOST=node NAMESPACE=prj
	@scripts/k8s backup $(if $(TO),--to "$(TO)") $(place_options)

restore: ## Restore a backup. The AION that it came from must not be running; FROM=file HOST=node (to change the node) LOAD="command that imports images"
	@scripts/k8s restore $(if $(FROM),--from "$(FROM)") $(if $(HOST),--host "$(HOST)") $(if $(LOAD),--load "$(LOAD)")

delete: ## Remove a single-node AION from the cluster, but keep its data; NAMESPACE=prj
	@scripts/k8s delete single $(place_options)

delete-master: ## Remove the master's AION from the cluster, but keep its data
	@scripts/k8s delete master $(place_options)

delete-worker: ## Remove a worker's AION from the cluster, but keep its data; HOST=node
	@scripts/k8s delete worker $(place_options)

##@ Migrate from aion-core
# They fail, so that no script goes on without its images.
docker-build: ## Print the commands that replace aion-core's `make docker-build`, and fail
	@printf '%s\n' "make docker-build is the original's, and builds nothing here. Type one of these:" \
	  "  sh k8s/aion-start.sh    builds the images, and starts everything on a cluster of one node" \
	  "  make images TO=engine   only builds the images, into Docker" "More: docs/guides/original.md" >&2; exit 2

docker-push: ## Print the command that replaces aion-core's `make docker-push`, and fail
	@printf '%s\n' "make docker-push is the original's, and pushes nothing here. Type:" \
	  "  make images TO=registry PREFIX=registry.example/aion" >&2; exit 2
