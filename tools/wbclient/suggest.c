#include "tools/wbclient/suggest.h"

#include "proto/base/scan.h"

enum { WORD_BYTES_MAX = 32, LONG_WORD_BYTES = 8 };

static size_t fewer_edits(size_t a, size_t b)
{
    return a < b ? a : b;
}

/* The edit distance from @a to @b: how many letters must be added, removed, replaced, or swapped with a
 * neighbour. @b must be in lower case. */
static size_t count_edits(struct bytes a, struct bytes b)
{
    size_t edits[WORD_BYTES_MAX + 1][WORD_BYTES_MAX + 1]; /* for the first i letters of a, and j of b */
    for (size_t i = 0; i <= a.len; i++) {
        for (size_t j = 0; j <= b.len; j++) {
            if (i == 0 || j == 0) {
                edits[i][j] = i + j;
                continue;
            }
            uint8_t letter = scan_lower(a.data[i - 1]);
            size_t replaced = edits[i - 1][j - 1] + (letter == b.data[j - 1] ? 0 : 1);
            edits[i][j] = fewer_edits(replaced, fewer_edits(edits[i - 1][j], edits[i][j - 1]) + 1);
            if (i > 1 && j > 1 && letter == b.data[j - 2] && scan_lower(a.data[i - 2]) == b.data[j - 1]) {
                edits[i][j] = fewer_edits(edits[i][j], edits[i - 2][j - 2] + 1);
            }
        }
    }
    return edits[a.len][b.len];
}

void suggest_word(struct suggestion *s, struct bytes candidate)
{
    if (s->typed.len > WORD_BYTES_MAX || candidate.len > WORD_BYTES_MAX) {
        return;
    }
    size_t edits = count_edits(s->typed, candidate);
    if (edits <= (candidate.len >= LONG_WORD_BYTES ? 2 : 1) && (s->best.len == 0 || edits < s->edits)) {
        s->best = candidate;
        s->edits = edits;
    }
}

void suggest_options(struct suggestion *s, const char *help)
{
    while (help != NULL && (help = strstr(help, "--")) != NULL) {
        size_t len = strspn(help, "abcdefghijklmnopqrstuvwxyz-");
        if (len > 2) { /* a bare "--" is no option, and would be suggested for a number such as -3 */
            suggest_word(s, bytes_of(help, len));
        }
        help += len;
    }
}
