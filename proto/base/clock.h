/* Clocks, for shells only: cores get the time as an argument. */
#ifndef WB_PROTO_BASE_CLOCK_H
#define WB_PROTO_BASE_CLOCK_H

#include <stdint.h>

/* CLOCK_BOOTTIME: monotonic, and keeps running while the machine is suspended, so that leases expire. */
uint64_t clock_boot_ns(void);
uint64_t clock_boot_ms(void);
/* The processor time of the calling thread. Reading it costs a system call. */
uint64_t clock_thread_ns(void);
/* CLOCK_REALTIME in milliseconds since 1970, for log timestamps and for display. */
uint64_t clock_wall_ms(void);
/* Fill @out with random bytes from the kernel. Aborts when that fails. */
void random_bytes(void *out, unsigned len);

#endif
