import { expect, it } from 'vitest';
import { runScript, testMachine } from '../../../terminal/shell/testing/testbed';

/** Runs a script next to a Makefile. The expected output in the tests comes from the real GNU Make 4.4. */
async function made(makefile: string, script: string): Promise<string> {
  const machine = testMachine();
  machine.files.write('/home/me/Makefile', makefile);
  return (await runScript(machine, `{ ${script}\n} 2>&1`)).out;
}

it('make prints recipes, and builds each prerequisite once before its target', async () => {
  const makefile = `
.PHONY: up deps
up: deps | deps ## Start
	echo $(STACK) $$HOME
	@for i in 1 2; do \\
		echo "n $$i"; \\
	done
deps: ; @echo deps
STACK ?= shop
a.out: a.txt
	cp $< $@
help:
	@grep -E '^[a-z]+:.*?## ' $(MAKEFILE_LIST) | awk -F ':.*?## ' '{print $$1, $$2}'
`;
  expect(
    await made(makefile, 'make; make -s up deps STACK=a; make help; echo 1 > a.txt; make a.out; make a.out; make none'),
  ).toBe(
    'deps\necho shop $HOME\nshop /home/me\nn 1\nn 2\ndeps\na /home/me\nn 1\nn 2\nup Start\n' +
      "cp a.txt a.out\nmake: 'a.out' is up to date.\nmake: *** No rule to make target 'none'.  Stop.\n",
  );
});

it('make supports conditionals, functions, define blocks and target-specific variables', async () => {
  const makefile = `
export GREETING = hello world
NOW := $(shell printf 'a\\nb')
ifeq ($(STACK),shop)
MSG = is shop
else ifdef STACK
MSG = is $(STACK)
else
MSG = is none
endif
define BLOCK
@echo one $(1)
@echo two $(subst a,b,banana) $(words $(NOW)) $(if $(STACK),yes,no)
endef
show: EXTRA = own
show:
	@echo "$$GREETING $(MSG) $(EXTRA) $(foreach x,1 2,[$(x)])"
	$(call BLOCK,x)
all: ; @$(MAKE) show STACK="x y"
need: ; @echo "$(if $(N),$(N),$(error N is missing))"
`;
  const script = 'make; make STACK=shop | head -1; make all | grep -v directory; make -s all | tail -1; make need';
  expect(await made(makefile, script)).toBe(
    'hello world is none own [1] [2]\none x\ntwo bbnbnb 2 no\nhello world is shop own [1] [2]\n' +
      'hello world is x y own [1] [2]\none x\ntwo bbnbnb 2 yes\ntwo bbnbnb 2 yes\nMakefile:20: *** N is missing.  Stop.\n',
  );
});

it('make stops at the first failing command, unless the line starts with "-"', async () => {
  const makefile = 'one:\n\t-false\n\t@echo on; exit 3\n\t@echo never\none:\n\t-@exit 4\n\t@exit 5\n';
  expect(await made(makefile, 'make || echo $?; make -C none; cd /tmp; make')).toBe(
    "Makefile:6: warning: overriding recipe for target 'one'\nMakefile:2: warning: ignoring old recipe for target 'one'\n" +
      'make: [Makefile:6: one] Error 4 (ignored)\nmake: *** [Makefile:7: one] Error 5\n2\n' +
      'make: *** none: No such file or directory.  Stop.\nmake: *** No targets specified and no makefile found.  Stop.\n',
  );
});

it('make rejects a self-referencing variable but allows a recursive function', async () => {
  const makefile = 'A = $(A)\nown:\n\t@echo $(A)\nf = $(if $(1),$(call f),end)\nfunction:\n\t@echo $(call f,x)\n';
  expect(await made(makefile, 'make own || echo $?; make function')).toBe(
    "Makefile:1: *** Recursive variable 'A' references itself (eventually).  Stop.\n2\nend\n",
  );
});

it('make supports static pattern rules', async () => {
  const makefile =
    'all: a-image b-image\na-image b-image: %-image:\n\t@echo $* $(*)/ $@\nx.o y.o: %.o: %.c common\n\t@echo $< $^\nx.c y.c common: ;\n';
  expect(await made(makefile, 'make; make y.o')).toBe('a a/ a-image\nb b/ b-image\ny.c y.c common\n');
});

it('make prints continued lines inside a function call as one line', async () => {
  const makefile = 'all:\n\t$(foreach one, a b, \\\n\t\techo $(one); \\\n  \t)\n\t@echo x \\\n\t  y\n';
  expect(await made(makefile, 'make')).toBe('echo a;   echo b; \na\nb\nx y\n');
});
