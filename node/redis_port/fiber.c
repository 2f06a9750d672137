#include "node/redis_port/fiber.h"

#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <ucontext.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"

#ifdef __SANITIZE_ADDRESS__
#include <sanitizer/asan_interface.h>
#else
#define __sanitizer_start_switch_fiber(saved, stack, bytes)  ((void)(saved))
#define __sanitizer_finish_switch_fiber(saved, stack, bytes) ((void)(saved))
#define ASAN_UNPOISON_MEMORY_REGION(start, bytes)
#endif

/* The stack is as large as the main thread's. Only the pages that are used take memory. */
enum { STACK_BYTES = 8 * 1024 * 1024, GUARD_BYTES = 64 * 1024 };

struct fiber {
    ucontext_t own, caller;
    void (*function)(void *data);
    void *data;
    void *stack;
    bool returned;
    const void *caller_stack; /* for AddressSanitizer */
    size_t caller_stack_bytes;
};

/* makecontext can pass only ints, so the fiber's address comes in two halves. */
static void fiber_main(unsigned high, unsigned low)
{
    struct fiber *f = (struct fiber *)(uintptr_t)((uint64_t)high << 32 | low);
    __sanitizer_finish_switch_fiber(NULL, &f->caller_stack, &f->caller_stack_bytes);
    f->function(f->data);
    f->returned = true;
    __sanitizer_start_switch_fiber(NULL, f->caller_stack, f->caller_stack_bytes);
}

static void fiber_prepare_context(struct fiber *f)
{
    CHECK(getcontext(&f->own) == 0);
    f->own.uc_stack = (stack_t){.ss_sp = f->stack, .ss_size = STACK_BYTES};
    f->own.uc_link = &f->caller;
    uint64_t address = (uintptr_t)f;
    makecontext(&f->own, (void (*)(void))fiber_main, 2, (unsigned)(address >> 32), (unsigned)address);
    /* Hide the stack from AddressSanitizer, which would forget the stack's frames at each switch. */
    f->own.uc_stack = (stack_t){0};
}

struct fiber *fiber_create(void (*function)(void *data), void *data)
{
    struct fiber *f = xcalloc(1, sizeof *f);
    f->function = function;
    f->data = data;
    f->stack =
        mmap(NULL, STACK_BYTES, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_STACK, -1, 0);
    if (f->stack == MAP_FAILED || mprotect(f->stack, GUARD_BYTES, PROT_NONE) != 0) {
        alloc_report_failure(STACK_BYTES);
        abort();
    }
    fiber_prepare_context(f);
    return f;
}

bool fiber_run(struct fiber *f)
{
    void *saved = NULL;
    __sanitizer_start_switch_fiber(&saved, f->stack, STACK_BYTES);
    CHECK(swapcontext(&f->caller, &f->own) == 0);
    __sanitizer_finish_switch_fiber(saved, NULL, NULL);
    if (!f->returned) {
        return false;
    }
    ASAN_UNPOISON_MEMORY_REGION(f->stack, STACK_BYTES);
    munmap(f->stack, STACK_BYTES);
    free(f);
    return true;
}

void fiber_yield(struct fiber *f)
{
    void *saved = NULL;
    __sanitizer_start_switch_fiber(&saved, f->caller_stack, f->caller_stack_bytes);
    CHECK(swapcontext(&f->own, &f->caller) == 0);
    __sanitizer_finish_switch_fiber(saved, &f->caller_stack, &f->caller_stack_bytes);
}
