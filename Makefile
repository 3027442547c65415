# `make` lists what can be made.

.DEFAULT_GOAL := help

SHELL := bash
ROUNDS := 200
EVENTS := 100000
ORDERS := 10000
KILLS = $$(($(ORDERS) / 100))
GRUELBOX := 7.0.707
timeout = -Dinorder.hang.seconds=$$(($(1))) -Dfailsafe.timeout=$$((120 + $(1)))

help: ## list the targets
	@grep -hE '^[a-z-]+:.*##' $(MAKEFILE_LIST) | sed -E 's/:.*## /\t/' | expand -t 12

check: ## build, run the fast tests, and analyse the Java code
	mvn verify
	$(MAKE) analyse

analyse: FOLDER = .
analyse: ## check the format, and run Error Prone and NullAway; FOLDER=internal/storage
	mvn -q package -Dcomplete -Dmaven.javadoc.skip -DskipTests dependency:build-classpath -Dmdep.outputFile=target/analysis.classpath
	mvn -q -N validate -Panalysis -Dbuilt -Danalysis.folder=$(FOLDER)

proof: ## run every shard of the slow tests at its full size (hours); build/shard runs one
	TEST_SIZE=full build/shard all

crash: ## kill the services at random; ROUNDS=200, and SEED=n repeats a run
	time mvn -q verify -Pproof -pl testing/system-tests -am -Dtest=None -Dit.test='CrashIT#however*' \
	  $(call timeout,300 + 15 * $(ROUNDS)) \
	  -Dinorder.rounds=$(ROUNDS) $(if $(SEED),-Dinorder.seed=$(SEED))

handlers: ## kill a consumer on SQLite, webhook receivers and a broker; ROUNDS=200, SEED=n
	time mvn -q verify -Pproof -pl testing/system-tests -am -Dtest=None -Dit.test=SubscriptionCrashIT \
	  $(call timeout,600 + 30 * $(ROUNDS)) \
	  -Dinorder.rounds=$(ROUNDS) $(if $(SEED),-Dinorder.seed=$(SEED))

random: ROUNDS = 60
random: TEST = RandomSystemIT
random: ## mix kills, restores and operator actions on PostgreSQL; ROUNDS=60, SEED=n
network: ROUNDS = 20
network: TEST = RandomNetworkIT
network: ## the same for a saga of nodes, with network faults; ROUNDS=20, SEED=n
random network:
	time mvn -q verify -Pproof -pl testing/system-tests -am -Dtest=None -Dit.test='$(TEST)#every*' \
	  $(call timeout,600 + 600 * $(ROUNDS)) \
	  -Dinorder.rounds=$(ROUNDS) $(if $(SEED),-Dinorder.seed=$(SEED))

orders: libraries payments ## kill every process of the example shop; ORDERS=10000, KILLS=100, SEED=n
	mvn -q -f examples package -DskipTests
	time mvn -q verify -Pproof -pl testing/system-tests -am -Dtest=None -Dit.test=OrdersCrashIT \
	  $(call timeout,600 + 30 * $(KILLS) + $(ORDERS) / 4) \
	  -Dinorder.orders=$(ORDERS) -Dinorder.rounds=$(KILLS) $(if $(SEED),-Dinorder.seed=$(SEED))
	@grep -h '^orders: ' testing/system-tests/target/failsafe-reports/*.OrdersCrashIT-output.txt

storm: ## deliver EVENTS=100000 events through three relays while services are killed
	time mvn -q verify -Pproof -pl testing/system-tests -am -Dtest=None -Dit.test='ManyRelaysIT#whatever*' \
	  $(call timeout,1800) -Dinorder.events=$(EVENTS)
	./inorder check --producer-db testing/system-tests/target/storm/producer.db \
	  --consumer-db testing/system-tests/target/storm/consumer.db

mutation: ## run mutation tests on the domain rules (over an hour)
	mvn test -Pmutation -Dtest=None -DexcludedGroups= \
	  -pl event-contract,producer-service,consumer-service,relay-worker -am

bench: ## measure throughput and latency on an idle machine (about 35 minutes)
	./inorder bench --json docs/performance.json \
	  --only 'advances, (1|4|16|64) connections($$|, random)|batches|a second$$|drain of 1000000|flood|typed events'

microbench: ## measure parsing, serialising and deciding one event (three minutes)
	./inorder microbench

peers: libraries ## compare with other outbox libraries on PostgreSQL (well over an hour); SCALE=0.1, ONLY=regex, CONTENDERS=regex, AGAINST=checkout, GRUELBOX=version
	mvn -q -f testing/benchmarks/peers/pom.xml compile -Dgruelbox.version=$(GRUELBOX) || \
	  mvn -q -f testing/benchmarks/peers/pom.xml compile
	./inorder bench peers $(if $(SCALE),--scale $(SCALE)) $(if $(ONLY),--only '$(ONLY)') \
	  $(if $(CONTENDERS),--contenders '$(CONTENDERS)') $(if $(AGAINST),--against '$(AGAINST)')

soak: libraries ## run the embedded node and Namastack for 30 minutes each, beside an old snapshot; SCALE=0.1, CONTENDERS=regex
	mvn -q -f testing/benchmarks/peers/pom.xml compile
	./inorder bench soak $(if $(SCALE),--scale $(SCALE)) $(if $(CONTENDERS),--contenders '$(CONTENDERS)')

many: ## compare two instances of each service with one on PostgreSQL; SCALE=0.1
	./inorder bench postgres --only replicas $(if $(SCALE),--scale $(SCALE))

screenshots: ## retake the console screenshots in docs/images; needs pngquant
	mvn -q verify -Pproof -pl testing/system-tests -am -Dtest=None -Dit.test='*Screenshots'
	pngquant --force --ext .png docs/images/console*.png

experiment: ## run the fault scenarios and compare them with the golden file
	./inorder experiment --check

demo: ## show ordering and crash recovery on temporary data
	./inorder demo

up: ## run all three services on loopback until Ctrl-C
	./inorder up

dist: ## write the package, target/inorder-<version>.tar.gz
	@echo "Building the package ..."
	@rm -f target/inorder-*.tar.gz
	mvn -q package -Dquick -Pdist -am -pl build/dist
	@ls target/inorder-*.tar.gz

libraries: ## install the Java client and the Spring Boot libraries into ~/.m2
	mvn -q install -Dquick $(if $(BUILT),-Dbuilt) -pl libraries/inorder-spring-boot-embedded,libraries/inorder-test -am

examples: libraries payments ## build and test the example applications; needs npm
	mvn -f examples verify

payments:
	build/typescript examples/payment-service

packages: dist ## write the pip and npm packages and the self-contained archive to target/packages; needs npm, and Python's build and hatchling
	build/packages
	"$${INORDER_PYTHON:-python3}" build/node-packages
	@find target/packages -type f | sort

typescript: ## generate TypeScript clients and use them against the built services; needs npm
	testing/typescript-client/run

images: ## build the container images and print their sizes
	REVISION=$$(git rev-parse HEAD) docker compose build
	docker image ls --filter 'reference=inorder-*'

again: ## check that the build is reproducible
	build/again

licences: ## regenerate THIRD-PARTY.md after changing a library
	mvn -q package -Pimage -Dquick -am -pl producer-service,consumer-service,relay-worker,launcher
	build/third-party . >THIRD-PARTY.md

schema: ## regenerate docs/internals/schema after a migration; needs PostgreSQL or Docker
	CI=true mvn -q test -pl testing/system-tests -am -Dtest=SchemaFilesTest -Dinorder.schema.write=true

site: ## build the manual's site in target/site; needs npm, and the packages in build/site/requirements.txt
	build/site/run

lint: ## lint JavaScript, TypeScript, shell, Python and workflow files, and type-check Python
	build/lint/run

format: ## format every Java file
	mvn -q -N validate -Dformat.phase=validate -Dformat.mode=write

.PHONY: help check analyse proof crash handlers random network orders storm mutation bench microbench peers soak many screenshots experiment demo up dist lint libraries examples payments packages typescript images again licences schema site format
