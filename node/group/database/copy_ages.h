/* When a load has last confirmed each copy of a table with a maximum age (wbmap.Map.max_age_ms). No trigger
 * reports changes of such a table. requests/waits/age_wait.h lets requests wait for copies that are too old.
 * Pure.
 *
 * The ages are local, and are kept apart from the copies: a copy without an age is too old. So whatever
 * brings a copy into memory other than a load, such as the log or a snapshot, needs no care, and forgetting
 * an age only costs a load. An old copy stays in memory, where it serves during an outage.
 *
 * A copy that is used in the second half of its time is loaded in the background, together with others. So a
 * row that is in use never gets too old, and a row that nobody uses is not loaded again.
 *
 * If loads show that the database has newer mappings, any table may have lost its triggers, and its rows with
 * unflushed writes cannot be dropped. Until the mappings arrive, all its copies count as too old. Refreshes
 * (refresh.h) wait meanwhile, so a row stays too old until its own refresh has ended. */
#ifndef WB_NODE_COPY_AGES_H
#define WB_NODE_COPY_AGES_H

#include "node/group/database/loads.h"
#include "proto/maps/maps.h"

struct group_context;

/* The copy reflects all commits before `sent`. */
struct copy_age {
    struct hash_link in_table;
    struct list link;   /* in copy_ages.all */
    struct list wanted; /* in copy_ages.wanted, or empty */
    struct load_time sent;
    uint32_t max_age_ms;
    uint32_t epoch;
    uint16_t key_len;
    uint8_t key[];
};

struct copy_ages {
    struct hash_table by_key;
    struct list all;    /* the least recently confirmed first */
    struct list wanted; /* to be loaded in the background, from `load_at_ms` on */
    uint64_t load_at_ms;
    uint32_t epoch; /* ages of other epochs do not count, and are freed bit by bit */
    uint64_t bytes;
    uint64_t confirmations;
    /* For each mapping: since when loads are under way, and none has ended. 0: there are none. */
    uint64_t silent_since_ms[MAPS_MAX];
    /* A load has confirmed a pending write of a proposal up to this one. The applied copy may be older. */
    uint64_t pending_seq;
    uint64_t database_generation; /* of the mappings, by the last load that was answered */
    uint64_t misfit_maps;         /* bits by map.index: since then, a load has found the table altered */
    uint64_t remapped_ms;         /* when the mappings arrived; 0: no refresh from before is left */
};

void copy_ages_init(struct copy_ages *a);
void copy_ages_deinit(struct copy_ages *a);
/* Make all copies too old. */
void copy_ages_forget(struct copy_ages *a);
/* The mappings whose copies the watch may fail to correct now, as bits by map.index. */
uint64_t copy_ages_switching_maps(const struct group_context *g);
/* Must a request ask for the age of a copy of @map (may be NULL)? For that of any copy? */
bool copy_ages_apply_to(const struct group_context *g, const struct map *map);
bool copy_ages_apply(const struct group_context *g);
/* If so for @map: also for its row @key? */
bool copy_ages_apply_to_key(const struct group_context *g, const struct map *map, struct bytes key);
/* The state has got other mappings. */
void copy_ages_on_remapped(struct group_context *g);
/* The newest copy of the key of @load has all that the load has read, or cannot be used until it has. */
void copy_ages_confirm(struct group_context *g, const struct load *load);
/* Call these when loads of @map are sent, and when some have ended. */
void copy_ages_on_loads_sent(struct group_context *g, const struct map *map);
void copy_ages_on_loads_ended(struct group_context *g, const struct map *map);
/* For how long loads of @map have been under way without an answer. A long queue is no silence. */
uint64_t copy_ages_silent_ms(const struct group_context *g, const struct map *map);
/* The age of the copy of @key, or NULL. */
struct copy_age *copy_ages_find(const struct group_context *g, struct bytes key);
/* Likewise, for a request that uses the copy. This plans its next load. */
const struct copy_age *copy_ages_use(struct group_context *g, struct bytes key);
/* May an applied copy of @map (may be NULL) be older than its age says? Then reads must not leave out its
 * pending writes. */
bool copy_ages_need_pending(const struct group_context *g, const struct map *map);
/* Start the background loads that are due, and free ages that are of no use. */
void copy_ages_turn(struct group_context *g);

#endif
