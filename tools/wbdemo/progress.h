/* Shows progress: as a bar on a terminal, and otherwise as one line for each 10 %. */
#ifndef WB_TOOLS_WBDEMO_PROGRESS_H
#define WB_TOOLS_WBDEMO_PROGRESS_H

#include <stdbool.h>
#include <stdint.h>

struct progress {
    bool terminal;
    uint64_t total;
    uint64_t shown_ms;    /* when the bar was last drawn */
    unsigned shown_tenth; /* without a terminal: the last tenth that was printed */
};

void progress_init(struct progress *p, uint64_t total);
/* Show that @done writes are finished, at @rate writes a second. The bar is redrawn at most ten times a
 * second. @now_ms is monotonic. */
void progress_show(struct progress *p, uint64_t done, double rate, uint64_t now_ms);
/* Erase the bar and print a line. The next progress_show draws the bar again. */
void progress_note(struct progress *p, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Draw once more and end the line. */
void progress_end(struct progress *p, uint64_t done, double rate);

#endif
