/* The rows of the quarantine of all groups, loaded into one list. */
#ifndef WB_TOOLS_WBCLIENT_REFUSED_LIST_H
#define WB_TOOLS_WBCLIENT_REFUSED_LIST_H

#include "tools/wbclient/session.h"

/* What the library tells of a row beside its struct wbcache_quarantined. */
struct quarantine_details {
    struct bytes sums, at_least, at_most; /* lists of fields; may be empty */
    bool to_discard;
};

/* The result is valid as long as @row. */
struct quarantine_details quarantine_details(
    const struct wbcache *cache, const struct wbcache_quarantined *row);

/* A refused row, which owns its key, message and the lists in its details. */
struct refused {
    uint8_t *key;
    size_t key_len;
    char sqlstate[8];
    char *message;
    struct quarantine_details details;
    unsigned group;
    uint32_t attempts;
    uint64_t since_ms, refused_ms, retry_in_ms, version, refused_version;
    bool deleted;
    size_t length;
    bool settled; /* skip this row: it is not selected, or its outcome has been printed */
};
struct refused_list {
    struct refused *rows;
    size_t n;
};

/* Load all refused rows, sorted by key and without duplicates. Returns a result code of the library. */
int refused_list_load(struct session *s, struct refused_list *out);
void refused_list_free(struct refused_list *list);
int compare_refused_by_age(const void *a, const void *b);
struct refused *refused_find(const struct refused_list *list, struct bytes key);
/* Select the rows of @keys, and print which keys are not in @list. Returns the highest exit code. */
int refused_list_select(struct session *s, struct refused_list *list, const struct bytes *keys, size_t n);
size_t refused_pending_keys(const struct refused_list *list, struct wbcache_key *keys);

#endif
