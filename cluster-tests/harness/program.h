/* Runs a program to its end, and wbclient as an operator does. Blocking; any thread. */
#ifndef WB_CLUSTER_TESTS_PROGRAM_H
#define WB_CLUSTER_TESTS_PROGRAM_H

#include "cluster-tests/harness/cluster.h"

enum { PROGRAM_WORDS_MAX = 32 };

/* Run @argv (NULL-terminated; searched in PATH when it has no '/') without input. @output gets its
 * standard output and error, truncated to @output_len and 0-terminated. Returns its exit code; -1 when it
 * could not be run or was ended by a signal. */
int program_run(const char *const *argv, char *output, size_t output_len);

/* Run wbclient for this cluster with @words (NULL-terminated), and print it. Returns as program_run. */
int program_wbclient(struct cluster *c, const char *const *words, char *output, size_t output_len);
/* The same; an exit code other than 0 fails the running test. Main thread only. */
void program_wbclient_or_fail(struct cluster *c, const char *const *words, char *output, size_t output_len);
/* Pipe the @lines into wbclient, and print its output. Returns as program_run. */
int program_wbclient_pipe(struct cluster *c, const char *lines);
/* Run `wbclient @command` until its output has all of @words, and print the lines with them. Fails the
 * running test if that takes too long. Main thread only. */
void program_wbclient_wait(struct cluster *c, const char *command, const char *const *words);

#endif
