/* A backtracking matcher without recursion. A Lua pattern has no alternatives, only items that may repeat. So
 * the matcher loops over the items, and keeps a stack of the repeated items that could still match a
 * different number of bytes. */
#include "node/redis_port/scripts/pattern.h"

#include <ctype.h>
#include <string.h>

enum { CHOICES_MAX = 256 };

/* A point to backtrack to: a repeated item that may still match a different number of bytes. */
struct choice {
    const char *item, *item_end; /* its quantifier is at item_end */
    size_t at;    /* the offset in the subject at which the rest of the pattern was last tried */
    size_t least; /* the offset after the fewest repetitions that the item allows */
    unsigned n;   /* pattern_match.n and pattern_match.open, to restore them */
    uint32_t open;
};

struct matcher {
    struct pattern_match *m;
    struct script_engine *engine;
    const char *item; /* the next item of the pattern */
    size_t at;        /* the offset in the subject */
    unsigned choices_n;
    struct choice choices[CHOICES_MAX];
};

/* ---- Items that match one byte ---- */

static const char *find_set_end(struct matcher *x, const char *set)
{
    const char *p = set[1] == '^' ? set + 2 : set + 1;
    for (bool first = true; first || *p != ']'; first = false) { /* a leading "]" is a member */
        if (*p == '\0') {
            luaL_error(x->m->L, "malformed pattern (missing ']')");
        }
        if (p[0] == '%' && p[1] != '\0') {
            p++;
        }
        p++;
    }
    engine_work(x->engine, (size_t)(p - set));
    return p + 1;
}

static const char *find_item_end(struct matcher *x, const char *item)
{
    if (item[0] == '%' && item[1] == '\0') {
        luaL_error(x->m->L, "malformed pattern (ends with '%%')");
    }
    if (item[0] == '[') {
        return find_set_end(x, item);
    }
    return item[0] == '%' ? item + 2 : item + 1;
}

/* Return whether the class "%" @letter matches @c. An upper-case letter negates the class, and a character
 * that names no class stands for itself. */
static bool is_in_class(uint8_t letter, uint8_t c)
{
    static int (*const tests[26])(int) = {['a' - 'a'] = isalpha,
        ['c' - 'a'] = iscntrl,
        ['d' - 'a'] = isdigit,
        ['l' - 'a'] = islower,
        ['p' - 'a'] = ispunct,
        ['s' - 'a'] = isspace,
        ['u' - 'a'] = isupper,
        ['w' - 'a'] = isalnum,
        ['x' - 'a'] = isxdigit};
    unsigned lower = letter | 0x20U;
    bool negated = letter != lower;
    if (lower == 'z') {
        return (c == 0) != negated;
    }
    if (lower >= 'a' && lower < 'z' && tests[lower - 'a'] != NULL) {
        return (tests[lower - 'a'](c) != 0) != negated;
    }
    return letter == c;
}

static bool is_in_set(const char *set, const char *set_end, uint8_t c)
{
    bool negated = set[1] == '^', found = false;
    const uint8_t *p = (const uint8_t *)set + 1 + negated, *close = (const uint8_t *)set_end - 1;
    while (p < close && !found) {
        if (p[0] == '%') {
            found = is_in_class(p[1], c);
            p += 2;
        } else if (p[1] == '-' && p + 2 < close) {
            found = p[0] <= c && c <= p[2];
            p += 3;
        } else {
            found = *p++ == c;
        }
    }
    return found != negated;
}

static bool item_matches_at(struct matcher *x, const char *item, const char *item_end, size_t at)
{
    engine_work(x->engine, (size_t)(item_end - item));
    if (at == x->m->subject.len) {
        return false;
    }
    uint8_t c = x->m->subject.data[at];
    if (item[0] == '[') {
        return is_in_set(item, item_end, c);
    }
    if (item[0] == '%') {
        return is_in_class((uint8_t)item[1], c);
    }
    return item[0] == '.' || (uint8_t)item[0] == c;
}

static void push_choice(struct matcher *x, const char *item, const char *item_end, size_t least)
{
    if (x->choices_n == CHOICES_MAX) {
        luaL_error(x->m->L, "pattern too complex");
        return;
    }
    x->choices[x->choices_n++] = (struct choice){
        .item = item, .item_end = item_end, .at = x->at, .least = least, .n = x->m->n, .open = x->m->open};
}

static bool match_byte_item(struct matcher *x)
{
    const char *item = x->item, *end = find_item_end(x, item);
    char quantifier = *end;
    bool repeated = quantifier == '*' || quantifier == '+' || quantifier == '-' || quantifier == '?';
    x->item = repeated ? end + 1 : end;
    if (!repeated || quantifier == '+') {
        if (!item_matches_at(x, item, end, x->at)) {
            return false;
        }
        x->at++;
    }
    size_t least = x->at, most = quantifier == '?' ? least + 1 : SIZE_MAX;
    while (repeated && quantifier != '-' && x->at < most && item_matches_at(x, item, end, x->at)) {
        x->at++;
    }
    if (quantifier == '-' || x->at > least) {
        push_choice(x, item, end, least);
    }
    return true;
}

/* Backtrack to the newest choice that is left: a greedy item gives one byte back, and a lazy item ("-") takes
 * one more. Returns false if no choice is left. */
static bool take_next_choice(struct matcher *x)
{
    for (; x->choices_n > 0; x->choices_n--) {
        struct choice *c = &x->choices[x->choices_n - 1];
        bool lazy = *c->item_end == '-';
        if (lazy && item_matches_at(x, c->item, c->item_end, c->at)) {
            c->at++;
        } else if (!lazy && c->at > c->least) {
            c->at--;
        } else {
            continue;
        }
        x->at = c->at;
        x->item = c->item_end + 1;
        x->m->n = c->n;
        x->m->open = c->open;
        return true;
    }
    return false;
}

/* ---- Other items ---- */

static bool open_capture(struct matcher *x)
{
    struct pattern_match *m = x->m;
    bool position = x->item[1] == ')';
    if (m->n == LUA_MAXCAPTURES) {
        return luaL_error(m->L, "too many captures");
    }
    if (!position) {
        m->open |= UINT32_C(1) << m->n;
    }
    m->captures[m->n++] = (struct pattern_capture){.from = x->at, .position = position};
    x->item += position ? 2 : 1;
    return true;
}

static bool close_capture(struct matcher *x)
{
    struct pattern_match *m = x->m;
    if (m->open == 0) {
        return luaL_error(m->L, "invalid pattern capture");
    }
    unsigned newest = 31 - (unsigned)__builtin_clz(m->open);
    m->open &= ~(UINT32_C(1) << newest);
    m->captures[newest].to = x->at;
    x->item++;
    return true;
}

/* %1 to %9: match the text of an earlier capture again. */
static bool match_capture_again(struct matcher *x)
{
    const struct pattern_match *m = x->m;
    unsigned i = (unsigned)(x->item[1] - '1');
    if (i >= m->n || (m->open >> i & 1) != 0) {
        return luaL_error(m->L, "invalid capture index");
    }
    const struct pattern_capture *c = &m->captures[i];
    size_t len = c->to - c->from;
    if (c->position || len > m->subject.len - x->at) {
        return false;
    }
    engine_work(x->engine, len / ENGINE_STEP_BYTES);
    bool same = memcmp(m->subject.data + c->from, m->subject.data + x->at, len) == 0;
    x->item += 2;
    x->at += len;
    return same;
}

/* %bxy: match from an x to the y that balances it, as "%b()" does with nested parentheses. */
static bool match_balanced(struct matcher *x)
{
    struct bytes s = x->m->subject;
    if (x->item[2] == '\0' || x->item[3] == '\0') {
        return luaL_error(x->m->L, "unbalanced pattern");
    }
    uint8_t opening = (uint8_t)x->item[2], closing = (uint8_t)x->item[3];
    if (x->at == s.len || s.data[x->at] != opening) {
        return false;
    }
    size_t depth = 1;
    for (x->at++; depth > 0 && x->at < s.len; x->at++) {
        if (s.data[x->at] == closing) {
            depth--;
        } else if (s.data[x->at] == opening) {
            depth++;
        }
        engine_work(x->engine, 1);
    }
    x->item += 4;
    return depth == 0;
}

/* %f[set]: match if the previous byte is not in the set and the next byte is. The bytes before and after the
 * subject count as NUL. */
static bool match_frontier(struct matcher *x)
{
    struct bytes s = x->m->subject;
    const char *set = x->item + 2;
    if (*set != '[') {
        return luaL_error(x->m->L, "missing '[' after '%%f' in pattern");
    }
    x->item = find_set_end(x, set);
    return !is_in_set(set, x->item, x->at > 0 ? s.data[x->at - 1] : 0) &&
           is_in_set(set, x->item, x->at < s.len ? s.data[x->at] : 0);
}

static bool match_next_item(struct matcher *x)
{
    const char *item = x->item;
    if (item[0] == '(') {
        return open_capture(x);
    }
    if (item[0] == ')') {
        return close_capture(x);
    }
    if (item[0] == '$' && item[1] == '\0') {
        x->item++;
        return x->at == x->m->subject.len;
    }
    if (item[0] == '%' && item[1] == 'b') {
        return match_balanced(x);
    }
    if (item[0] == '%' && item[1] == 'f') {
        return match_frontier(x);
    }
    if (item[0] == '%' && isdigit((uint8_t)item[1])) {
        return match_capture_again(x);
    }
    return match_byte_item(x);
}

static bool match_whole_pattern(struct matcher *x, size_t from)
{
    x->item = x->m->pattern;
    x->at = from;
    x->choices_n = 0;
    x->m->n = 0;
    x->m->open = 0;
    do {
        engine_work(x->engine, 1);
        if (*x->item == '\0') {
            return true;
        }
    } while (match_next_item(x) || take_next_choice(x));
    return false;
}

bool pattern_find(struct pattern_match *m, size_t from, bool anchored)
{
    struct matcher x; /* not set to zero: `choices` is large */
    x.m = m;
    x.engine = engine_of(m->L);
    for (size_t last = anchored ? from : m->subject.len; from <= last; from++) {
        if (match_whole_pattern(&x, from)) {
            m->from = from;
            m->to = x.at;
            return true;
        }
    }
    return false;
}
