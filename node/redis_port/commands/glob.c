/* Patterns with * ? [...] and \. They match exactly as in Redis, even in odd cases: a class without ] ends
 * with the pattern, a \ at the end stands for itself, the bounds of a range are signed bytes, and only the
 * empty pattern matches the empty text (so callers handle "*" themselves, as Redis does).
 *
 * Every part of a pattern except * matches exactly one byte. So after a mismatch it is enough to let the last
 * * match one more byte; extending an earlier * could only leave less text for the rest. This needs no
 * recursion, and at most text.len attempts. */
#include "node/redis_port/commands/glob.h"

static bool in_range(uint8_t low, uint8_t high, uint8_t byte)
{
    int8_t from = (int8_t)low, to = (int8_t)high, c = (int8_t)byte;
    return (from <= c && c <= to) || (to <= c && c <= from); /* the bounds may be in either order */
}

/* Match @byte with the class whose [ is at *@at, and move *@at behind its ]. */
static bool match_class(struct bytes pattern, size_t *at, uint8_t byte)
{
    const uint8_t *p = pattern.data;
    size_t i = *at + 1;
    bool negated = i < pattern.len && p[i] == '^', match = false;
    if (negated) {
        i++;
    }
    for (; i < pattern.len && p[i] != ']'; i++) {
        size_t left = pattern.len - i;
        if (p[i] == '\\' && left >= 2) {
            i++;
            match = match || p[i] == byte;
        } else if (left >= 3 && p[i + 1] == '-') {
            match = match || in_range(p[i], p[i + 2], byte);
            i += 2;
        } else {
            match = match || p[i] == byte;
        }
    }
    *at = i < pattern.len ? i + 1 : i;
    return match != negated;
}

/* Match @byte with the part at *@at, which is not a *, and move *@at behind it. */
static bool match_one(struct bytes pattern, size_t *at, uint8_t byte)
{
    switch (pattern.data[*at]) {
    case '?':
        ++*at;
        return true;
    case '[':
        return match_class(pattern, at, byte);
    case '\\':
        if (*at + 1 < pattern.len) {
            (*at)++;
        }
        return pattern.data[(*at)++] == byte;
    default:
        return pattern.data[(*at)++] == byte;
    }
}

const char redis_error_glob[] = "ERR the pattern takes too long to compare: use a simpler one";

bool redis_glob(struct bytes pattern, struct bytes text)
{
    uint64_t steps = UINT64_MAX;
    return redis_glob_within(pattern, text, &steps);
}

/* Subtract one step for each of @bytes from *@steps. Returns false when no steps are left. */
static bool pay(uint64_t *steps, size_t bytes)
{
    *steps -= *steps < bytes ? *steps : bytes;
    return *steps > 0;
}

bool redis_glob_within(struct bytes pattern, struct bytes text, uint64_t *steps)
{
    size_t p = 0, t = 0;
    bool star = false;
    /* The pattern from star_p on, just after the last *, is being matched with the text from star_t on. */
    size_t star_p = 0, star_t = 0;
    while (t < text.len) {
        if (p < pattern.len && pattern.data[p] == '*') {
            star = true;
            star_p = ++p;
            star_t = t;
            if (p == pattern.len) {
                return true;
            }
            continue;
        }
        size_t before = p;
        bool matches = p < pattern.len && match_one(pattern, &p, text.data[t]);
        if (!pay(steps, 1 + p - before)) {
            return false;
        }
        if (matches) {
            t++;
        } else if (star) {
            p = star_p;
            t = ++star_t;
        } else {
            return false;
        }
    }
    while (text.len > 0 && p < pattern.len && pattern.data[p] == '*') {
        p++;
    }
    return p == pattern.len;
}

size_t redis_glob_prefix(struct bytes pattern, uint8_t *out, size_t max)
{
    size_t n = 0;
    for (size_t i = 0; i < pattern.len && n < max; i++) {
        uint8_t c = pattern.data[i];
        if (c == '*' || c == '?' || c == '[') {
            break;
        }
        if (c == '\\' && i + 1 < pattern.len) {
            c = pattern.data[++i];
        }
        out[n++] = c;
    }
    return n;
}
