/* A message with one mapping, for maps_test.c and maps_fuzz.c. Its fields are named f0, f1 and so on. */
#ifndef WB_PROTO_MAPS_TEST_DRAFT_H
#define WB_PROTO_MAPS_TEST_DRAFT_H

#include <stdio.h>

#include "proto/test/maps_create.h"

struct draft {
    Wbmap__Maps message;
    Wbmap__Map map, *map_list[MAPS_MAX + 1];
    Wbmap__Field fields[MAP_FIELDS_MAX + 1], *field_list[MAP_FIELDS_MAX + 1];
    char prefix[4], names[MAP_FIELDS_MAX + 1][12], suffixes[MAP_FIELDS_MAX + 1][4];
};

/* The pattern is k:<f0>:<f1> and so on, with texts. */
static inline void draft_init(struct draft *d, unsigned keys, unsigned written, unsigned read)
{
    *d = (struct draft){.message = WBMAP__MAPS__INIT, .map = WBMAP__MAP__INIT, .prefix = "k:"};
    d->message.generation = d->message.n_maps = 1;
    d->message.maps = d->map_list;
    for (unsigned i = 0; i <= MAPS_MAX; i++) {
        d->map_list[i] = &d->map;
    }
    d->map.pattern = d->map.sql_table = d->map.prefix = d->prefix;
    d->map.has_is_string = true;
    d->map.fields = d->field_list;
    d->map.n_fields = keys + written + read;
    for (unsigned i = 0; i < d->map.n_fields; i++) {
        Wbmap__Field *field = d->field_list[i] = &d->fields[i];
        wbmap__field__init(field);
        snprintf(d->names[i], sizeof d->names[i], "f%u", i);
        d->suffixes[i][0] = i + 1 < keys ? ':' : '\0';
        field->name = d->names[i];
        field->suffix = d->suffixes[i];
        field->has_key_type = true;
        if (i >= keys) {
            field->role = i < keys + written ? WBMAP__FIELD__ROLE__WRITTEN : WBMAP__FIELD__ROLE__READ;
        }
    }
}

#endif
