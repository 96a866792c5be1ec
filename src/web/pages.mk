# The page of `faultline share` and the playground. Both contain the explorer, compiled for WebAssembly.

# The directories of src in both pages, and the ones that the playground adds to read files
PAGE_DIRS := base model engine analysis words check diff advice ui web
PLAY_DIRS := yaml systems loader import kubernetes input/exports
browser_sources = $(filter $(call sources_in,$(1)),$(SOURCES))
# The output of commands that the explorer also shows
PAGE_OUTPUT := columns.c batches/batches_text.c can/harm_words.c lesson/beat_words.c lesson/ledger_words.c \
	lesson/question_words.c lesson/step_words.c log/log_report.c revive/plan_text.c revive/procedure_lines.c \
	suggest/suggest_obstacles.c suggest/suggest_words.c suggest/edit_plan_words.c \
	whatif/whatif_text.c whatif/step_load.c

.PHONY: page play
page: ## install missing packages, and build with the page of `faultline share`
	@sh .ci/setup build page
	+@$(call build,build/page/page.c)
	+@$(call build,all)

play: ## install missing packages, and build the playground: build/play.html
	@sh .ci/setup build page play
	+@$(call build,build/page/play.sum)

# `make page` builds the page of `faultline share`, once for all modes, and so does `make install`
# if its tools are there. Other targets link it while its sources stay the same. PAGE is the
# checksum of these, or empty: then `share` says to run `make page`.
PAGE_SOURCES := $(filter-out %/platform.c %/descriptor.c %/sha256.c %/characters.c %/sandbox.c %/process.c %/ui_preferences.c %/no_page.c %/diff/unchanged.c, \
	$(call browser_sources,$(PAGE_DIRS)) \
	$(addprefix src/output/,$(PAGE_OUTPUT)) $(wildcard src/web/page/*.c))
# clang 23 deprecates this name of the target, under which Debian 12 has its libraries.
WASM_CC := clang --target=wasm32-wasi -Wno-deprecated
PAGE_COMPILE = $(WASM_CC) -std=c11 $(WARN) -Oz -DNDEBUG -D_GNU_SOURCE -D_WASI_EMULATED_MMAN \
	-include src/web/page/wasi.h -Iinclude -Isrc -Ibuild/libyaml/include
PAGE_LINK = $(WASM_CC) -mexec-model=reactor -lwasi-emulated-mman \
	-Wl,--strip-all,-O2,-z,stack-size=4194304
PAGE_SCRIPTS := $(addprefix src/web/page/,program.js screen.js input.js page.js)
PAGE_PARTS := src/web/page/page.html src/web/page/page.css src/web/page/notices.txt $(PAGE_SCRIPTS)
PAGE_SUM := $(shell { echo '$(PAGE_COMPILE) $(PAGE_LINK)'; \
	find include src -name '*.h' -o -name '*.inc' | LC_ALL=C sort | \
	xargs cksum $(PAGE_SOURCES) $(PAGE_PARTS) src/web/page/*.sh; } | cksum | tr ' ' -)
PAGE = $(findstring $(PAGE_SUM),$(shell head -n 1 build/page/page.c 2>/dev/null))
# `make page install` builds the page first.
$(OBJECTS) $(B)/src/cmd/main.o $(B)/PAGE: | $(filter page,$(MAKECMDGOALS))

build/page/page.c: build/page/page.html build/page/PAGE_SUM
	$(Q)sh src/web/page/embed.sh $(PAGE_SUM) $< $@

$(B)/page.o: $(B)/PAGE $(B)/COMPILE
	$(Q)$(COMPILE) -c -o $@ $(if $(PAGE),build/page/page.c,src/web/page/no_page.c)

# `make play` builds the playground, which can also read files. The source of libyaml comes from the
# distribution, and is compiled for WebAssembly, too.
YAML_SOURCES := $(addprefix build/libyaml/src/,api.c reader.c scanner.c parser.c)
PLAY_SOURCES := $(PAGE_SOURCES) $(call browser_sources,$(PLAY_DIRS)) \
	$(addprefix src/output/,json.c suggest/marked_edits.c suggest/reassignment.c check/diagnostics.c) \
	$(filter-out %/characters.c,$(wildcard src/web/play/*.c)) $(B)/embedded.c $(YAML_SOURCES)
PLAY_PARTS := src/web/play/play.html src/web/page/page.css $(wildcard src/web/play/*.css) \
	src/web/page/notices.txt build/libyaml/notice.txt \
	$(PAGE_SCRIPTS) src/web/play/play.js $(filter-out %/play.js,$(wildcard src/web/play/*.js)) \
	src/web/play/first.yaml $(addprefix topologies/,example.yaml kafka-three-azs.yaml kubernetes-etcd.yaml \
	ceph-three-racks.yaml postgres-patroni.yaml two-azs.yaml) $(wildcard topologies/lessons/*.yaml)

build/libyaml/notice.txt:
	$(Q)sh src/web/play/libyaml.sh $(@D)
$(YAML_SOURCES): build/libyaml/notice.txt ;
$(YAML_SOURCES:%.c=build/page/%.o): WARN = -w -DHAVE_CONFIG_H
$(patsubst %.c,build/page/%.o,$(filter src/yaml/%,$(PLAY_SOURCES))): | build/libyaml/notice.txt

build/page/%.o: %.c build/page/PAGE_COMPILE
	@mkdir -p $(@D)
	@$(call progress,WASM  $<)
	$(Q)$(PAGE_COMPILE) $(if $(WERROR),-Werror) -MMD -MP -c -o $@ $<
build/page/page.wasm: $(PAGE_SOURCES:%.c=build/page/%.o)
build/page/play.wasm: $(PLAY_SOURCES:%.c=build/page/%.o)
build/page/%.wasm: build/page/PAGE_LINK
	$(Q)$(PAGE_LINK) -o $@ $(filter %.o,$^)

# Browsers have no table with the width of characters.
$(B)/characters: $(addprefix $(B)/src/web/,play/characters.o character_table.o) $(filter $(B)/src/base/%,$(OBJECTS))
	$(Q)$(CC) $(CFLAGS_ALL) $(LDFLAGS_ALL) -o $@ $^ $(LDLIBS_ALL)
build/page/characters.bin: $(B)/characters
	$(Q)$< >$@

# The checksum of the sources when the playground was built. `make install` leaves out an outdated one.
PLAY_SUM = $(shell find include src topologies -type f -not -path 'src/cli/*' -not -path 'src/cmd/*' -not -path 'src/term/*' | \
	LC_ALL=C sort | xargs cksum | cksum)
PLAY = $(if $(findstring $(PLAY_SUM),$(shell cat build/page/play.sum 2>/dev/null)),build/play.html)
build/page/play.sum: build/play.html FORCE
	@echo '$(PLAY_SUM)' >$@

build/page/page.html: $(PAGE_PARTS) build/page/page.wasm
build/play.html: $(PLAY_PARTS) build/page/play.wasm build/page/characters.bin
build/page/page.html build/play.html: src/web/page/fill.sh
	$(Q)sh $< $(filter-out $<,$^) >$@.new
	@mv $@.new $@

$(B)/PAGE $(addprefix build/page/PAGE_,COMPILE LINK SUM): FORCE
	$(remember)

# Installs no packages.
.PHONY: page-for-install
page-for-install:
	+@if [ -n "$$(sh .ci/setup --list page)" ]; then \
		echo "'faultline share' won't work: its page needs clang for WebAssembly. Run 'make page' to add it."; \
	else \
		$(call build,build/page/page.c); \
	fi
ifeq ($(filter install page,$(MAKECMDGOALS))$(NOPAGE)$(NOTUI),install)
install: page-for-install
endif
