#include "raft/peer/greeting.h"

#include "proto/level.h"
#include "proto/pb.h"
#include "proto/peer.pb-c.h"

/* Trailing zeros are not sent. The receiver takes missing numbers for 0. */
static size_t count_without_last_zeros(const uint64_t numbers[LIMIT_GROUPS])
{
    size_t n = LIMIT_GROUPS;
    while (n > 0 && numbers[n - 1] == 0) {
        n--;
    }
    return n;
}

void greeting_encode(const struct greeting *greeting, struct buf *out)
{
    Wbpeer__Greeting m = WBPEER__GREETING__INIT;
    m.has_wall_ms = greeting->wall_ms != 0;
    m.wall_ms = greeting->wall_ms;
    m.folder_id = greeting->folder_id;
    m.has_process_id = greeting->process_id != 0;
    m.process_id = greeting->process_id;
    m.standing = greeting->standing;
    m.level = greeting->level;
    m.level_min = greeting->level_min;
    m.level_max = greeting->level_max;
    m.met_other_folder = greeting->met_other_folder;
    m.has_disk_low = m.disk_low = greeting->disk_low;
    m.has_supports_link = m.supports_link = greeting->supports_link;
    m.has_supports_status = m.supports_status = greeting->supports_status;
    m.has_supports_parts = m.supports_parts = greeting->supports_parts;
    m.has_opens_link = m.opens_link = greeting->opens_link;
    m.has_supports_relay = m.supports_relay = greeting->supports_relay;
    m.has_opens_relay = m.opens_relay = greeting->opens_relay;
    m.terms = (uint64_t *)(uintptr_t)greeting->terms;
    m.n_terms = count_without_last_zeros(greeting->terms);
    m.leaders = (uint64_t *)(uintptr_t)greeting->leaders;
    m.n_leaders = count_without_last_zeros(greeting->leaders);
    m.prepared = (uint32_t *)(uintptr_t)greeting->prepared;
    for (size_t g = 0; g < LIMIT_GROUPS; g++) {
        m.n_prepared = greeting->prepared[g] != 0 ? g + 1 : m.n_prepared;
    }
    m.has_database_lost = m.database_lost = greeting->database_lost;
    m.has_database_age_ms = greeting->database_age_ms != 0;
    m.database_age_ms = greeting->database_age_ms;
    m.has_start_ms = m.has_entries = greeting->position.start_ms != 0;
    m.start_ms = greeting->position.start_ms;
    m.entries = greeting->position.entries;
    m.has_seen_folder_id = m.has_seen_start_ms = m.has_seen_entries = greeting->seen_folder_id != 0;
    m.seen_folder_id = greeting->seen_folder_id;
    m.seen_start_ms = greeting->seen.start_ms;
    m.seen_entries = greeting->seen.entries;
    m.has_group_emptied = m.group_emptied = greeting->group_emptied;
    m.has_list_confirmed = m.list_confirmed = greeting->list_confirmed;
    m.has_cluster_tag = greeting->cluster_tag != 0;
    m.cluster_tag = greeting->cluster_tag;
    struct buf members = {0};
    if (greeting->members.version > 0) {
        cluster_nodes_encode(&greeting->members, &members);
        m.has_members = true;
        m.members = pb_borrow(buf_bytes(&members));
    }
    struct buf servers = {0};
    servers_encode(&greeting->servers, &servers);
    m.has_servers = servers.len > 0;
    m.servers = pb_borrow(buf_bytes(&servers));
    pb_pack(&m.base, out);
    buf_deinit(&servers);
    buf_deinit(&members);
}

bool greeting_parse(struct bytes input, struct greeting *out)
{
    struct arena arena;
    arena_init(&arena);
    const Wbpeer__Greeting *m =
        (const Wbpeer__Greeting *)pb_unpack(&wbpeer__greeting__descriptor, input, &arena);
    bool valid = m != NULL && m->folder_id > FOLDER_ID_OF_FORMAT_1 && m->standing <= STANDING_VOTER &&
                 m->level_min >= LEVEL_MIN && m->level >= m->level_min && m->level_max >= m->level &&
                 m->n_terms <= LIMIT_GROUPS && m->n_leaders <= LIMIT_GROUPS && m->n_prepared <= LIMIT_GROUPS;
    if (valid) {
        *out = (struct greeting){
            .wall_ms = m->wall_ms,
            .folder_id = m->folder_id,
            .process_id = m->process_id,
            .standing = (enum standing)m->standing,
            .level = m->level,
            .level_min = m->level_min,
            .level_max = m->level_max,
            .met_other_folder = m->met_other_folder,
            .disk_low = m->disk_low,
            .supports_link = m->supports_link,
            .supports_status = m->supports_status,
            .supports_parts = m->supports_parts,
            .opens_link = m->opens_link,
            .supports_relay = m->supports_relay,
            .opens_relay = m->opens_relay,
            .group_emptied = m->group_emptied,
            .cluster_tag = m->cluster_tag,
            .list_confirmed = m->list_confirmed,
            .database_lost = m->database_lost,
            .database_age_ms = m->database_age_ms,
        };
        if (m->start_ms != 0) {
            out->position = (struct folder_position){.start_ms = m->start_ms, .entries = m->entries};
        }
        if (m->seen_folder_id != 0) {
            out->seen_folder_id = m->seen_folder_id;
            out->seen = (struct folder_position){.start_ms = m->seen_start_ms, .entries = m->seen_entries};
        }
        for (size_t g = 0; g < m->n_leaders; g++) {
            out->leaders[g] = m->leaders[g];
        }
        for (size_t g = 0; g < m->n_prepared; g++) {
            out->prepared[g] = m->prepared[g];
        }
        for (size_t g = 0; g < m->n_terms; g++) {
            out->terms[g] = m->terms[g];
        }
        valid =
            !m->has_members || cluster_nodes_decode(bytes_of(m->members.data, m->members.len), &out->members);
        valid = valid && servers_merge_encoded(&out->servers, pb_bytes(m->servers));
    }
    arena_deinit(&arena);
    return valid;
}
