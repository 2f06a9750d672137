#include "raft/disk/identity.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/level.h"

const char *standing_name(enum standing standing)
{
    switch (standing) {
    case STANDING_VOTER:
        return "voter";
    case STANDING_NEW:
        return "new";
    default:
        return "catching-up";
    }
}

struct identity identity_of_new_folder(uint64_t random)
{
    return (struct identity){
        .folder_id = random > FOLDER_ID_OF_FORMAT_1 ? random : ~random,
        .standing = STANDING_NEW,
        .level = LEVEL_MIN,
    };
}

bool identity_has_log(const struct identity *self, uint32_t group)
{
    return (self->logs[group / 64] >> group % 64 & 1) != 0;
}

void identity_set_log(struct identity *self, uint32_t group, bool has)
{
    if (has != identity_has_log(self, group)) {
        self->logs[group / 64] ^= UINT64_C(1) << group % 64;
    }
}

unsigned identity_place(const struct identity *self, uint64_t node_id)
{
    unsigned i = 0;
    while (i < LIMIT_NODES - 1 && self->peers[i].node_id != node_id && self->peers[i].node_id != 0) {
        i++;
    }
    return i;
}

bool identity_met_other_folder(const struct identity *self, uint64_t node_id, uint64_t folder_id)
{
    const struct identity_peer *peer = &self->peers[identity_place(self, node_id)];
    return peer->node_id == node_id && (peer->folder_ids[0] != folder_id || peer->folder_ids[1] != 0);
}

bool identity_is_current(const struct identity *self, uint64_t node_id, uint64_t folder_id)
{
    for (unsigned i = 0; i < LIMIT_NODES; i++) {
        if (self->peers[i].node_id == node_id) {
            return self->peers[i].folder_ids[0] == folder_id;
        }
    }
    return false;
}

bool identity_is_replaced(const struct identity *self, uint64_t node_id, uint64_t folder_id)
{
    const struct identity_peer *peer = &self->peers[identity_place(self, node_id)];
    for (unsigned i = 1; i < IDENTITY_FOLDERS_MAX; i++) {
        if (peer->folder_ids[i] == folder_id) {
            return true;
        }
    }
    return false;
}

bool identity_remember(struct identity *self, uint64_t node_id, uint64_t folder_id, bool in_use)
{
    struct identity_peer *peer = &self->peers[identity_place(self, node_id)];
    if (peer->node_id == node_id && (peer->folder_ids[0] == folder_id || !in_use)) {
        return false;
    }
    peer->node_id = node_id;
    memmove(&peer->folder_ids[1], &peer->folder_ids[0], sizeof peer->folder_ids - sizeof folder_id);
    peer->folder_ids[0] = folder_id;
    return true;
}

void identity_forget(struct identity *self, unsigned place)
{
    memmove(self->peers + place, self->peers + place + 1, (LIMIT_NODES - 1 - place) * sizeof self->peers[0]);
    self->peers[LIMIT_NODES - 1] = (struct identity_peer){0};
}

void identity_print(const struct identity *self, char out[IDENTITY_TEXT_BYTES_MAX])
{
    _Static_assert(
        96 + LIMIT_NODES * (26 + 17 * IDENTITY_FOLDERS_MAX) + LIMIT_GROUPS * 8 < IDENTITY_TEXT_BYTES_MAX,
        "it fits");
    char *end = out + IDENTITY_TEXT_BYTES_MAX;
    out += snprintf(out, (size_t)(end - out), "folder=%016" PRIx64 "\nlevel=%" PRIu32 "\nstanding=%s",
        self->folder_id, self->level, standing_name(self->standing));
    for (unsigned i = 0; i < LIMIT_NODES && self->peers[i].node_id != 0; i++) {
        const struct identity_peer *peer = &self->peers[i];
        out += snprintf(out, (size_t)(end - out), "\npeer=%" PRIu64, peer->node_id);
        for (unsigned j = 0; j < IDENTITY_FOLDERS_MAX && peer->folder_ids[j] != 0; j++) {
            out += snprintf(out, (size_t)(end - out), " %016" PRIx64, peer->folder_ids[j]);
        }
    }
    for (uint32_t g = 0; g < LIMIT_GROUPS; g++) {
        if (identity_has_log(self, g)) {
            out += snprintf(out, (size_t)(end - out), "\nlog=%" PRIu32, g);
        }
    }
    if (self->dropped_entries != 0) {
        out += snprintf(out, (size_t)(end - out), "\ndropped=%" PRIu64, self->dropped_entries);
    }
    snprintf(out, (size_t)(end - out), "\n");
}

/* If *@text begins with @prefix, advance behind the prefix and return true. */
static bool identity_skip(const char **text, const char *prefix)
{
    if (strncmp(*text, prefix, strlen(prefix)) != 0) {
        return false;
    }
    *text += strlen(prefix);
    return true;
}

/* Read @prefix and the number behind it. Returns 0 if *@text does not begin with @prefix. */
static uint64_t identity_number(const char **text, const char *prefix, int base)
{
    if (!identity_skip(text, prefix)) {
        return 0;
    }
    char *end;
    uint64_t number = strtoull(*text, &end, base);
    *text = end;
    return number;
}

/* The text is read without checks. It is valid if the result prints as exactly the same text. */
bool identity_parse(const char *text, struct identity *out)
{
    const char *at = text;
    struct identity self = {.folder_id = identity_number(&at, "folder=", 16)};
    self.level = (uint32_t)identity_number(&at, "\nlevel=", 10);
    identity_skip(&at, "\nstanding=");
    while (!identity_skip(&at, standing_name(self.standing)) && self.standing < STANDING_VOTER) {
        self.standing++;
    }
    for (unsigned i = 0; i < LIMIT_NODES; i++) {
        self.peers[i].node_id = identity_number(&at, "\npeer=", 10);
        for (unsigned j = 0; j < IDENTITY_FOLDERS_MAX; j++) {
            self.peers[i].folder_ids[j] = identity_number(&at, " ", 16);
        }
    }
    while (identity_skip(&at, "\nlog=")) {
        identity_set_log(&self, (uint32_t)(identity_number(&at, "", 10) % LIMIT_GROUPS), true);
    }
    self.dropped_entries = identity_number(&at, "\ndropped=", 10);
    char printed[IDENTITY_TEXT_BYTES_MAX];
    identity_print(&self, printed);
    if (strcmp(printed, text) != 0 || self.folder_id <= FOLDER_ID_OF_FORMAT_1 || self.level < LEVEL_MIN) {
        return false;
    }
    *out = self;
    return true;
}
